import{En as e,Et as t,Gr as n,Kr as r,Kt as i,Sr as a,Tt as o,Wr as s,Wt as c,Xr as l,Zn as u,ci as d,cn as f,di as p,dt as m,ft as h,mr as g,mt as _,ni as v,oi as y,pn as b,pt as x,rr as S,si as C,ui as w,ut as ee,vr as T,vt as te,xr as E,zt as ne}from"./shared.js";import{J as D,K as O,Q as re,Z as ie,it as k,nt as A,tt as ae}from"./channels.js";import{A as j,M as oe,P as se,S as ce,x as le}from"./talk.js";import{C as ue,E as de,R as et,S as tt,T as nt,_ as rt,b as it,g as M,h as N,p as P,q as F,v as I,w as L,y as R}from"./work.js";var z=n({bold:`Bold`,italic:`Italic`,link:`Link`,bullets:`Bulleted list`,numbers:`Numbered list`,preview:`Preview`,quote:`Quote`,signature:`Signature`,editSignature:`Edit your signature`,ownSignature:`Your signature, for all your emails`,saveSignature:`Save`,defaultSignature:`Use the mailbox's`,discard:`Discard the draft`,addBcc:`Add a hidden recipient`,missing:`{address} wrote the latest email and will not get this reply.`,add:`Add`,addHidden:`Add as Bcc`,ours:`{address} is our mailbox {title}, which gets a conversation of its own. To hand over a conversation, assign or transfer it instead.`,unknown:`The server did not confirm the email. Send it again unchanged, and it will go out only once.`},{de:()=>s(()=>import(`./email-de.js`),[],import.meta.url)})
,at=2
,ot=12e4
,B=v({})
;async function V(e){let t=await u(`GET /v1/channels/{name}/email`,{path:{name:e}}).catch(e=>{if(e.status!==404)throw e;return null})
;return B.value={...B.value,[e]:t},t}
var H=async e=>!!e&&!!(e in B.value?B.value[e]:await V(e))?.whole
;async function U(e,t,n,i){let{bcc:o,quote:s,signature:c}=n.options
,l=n.file.value?de(n.file.value)[0]:void 0
,u=new FormData
;u.append(`email`,JSON.stringify({text:n.text.value.trim(),bcc:o,quote:s,signature:c,response:l,...i}));
for(let e
 of n.files){let t=await g(e)
;if(!t)throw F(`write.lostFile`,{file:r(e.name)});u.append(`file`,t,e.name||`file`)
}let d={path:{session:t},header:n.header(),file:u,timeoutMs:ot,onProgress(){}}
,f=0
;return a(()=>T(e,{...d,token:S.peek()?.token}),e=>{if(e.code===`no_file_store`||e.status===429)throw e;if(f++>=at)throw z(`unknown`)})}
function W(e,{files:t}){let n=t[Number(e.field?.match(/^file\.(\d+)$/)?.[1])-1]
;return n?`${r(n.name)}: ${_({...e,field:`text`})}`:e.status===422&&/^b?cc$/.test(e.field??``)?D(`email.badCc`):_(e)}
async function st(e,{after:t,next:n}){let r=e.written(`all`)
;r.dropDeleted();
try{if(!await H(I(e)))return null;let i=e.model.files?.limits.peek()?.largest??1/0
,a=r.files.findIndex(({size:e})=>e>i)+1
;if(a)throw new E(413,{code:`file_too_large`,field:`file.${a}`,limit:i});let{seq:o}=await U(`POST /v1/sessions/{session}/messages`,e.session,r,{cc:R(e),...rt(e,t),...n===`park`&&{snooze:{}},...n===`conclude`&&{complete:{}}})
;return L(e,o),!0}catch(t){return e.trouble.value=m(t,e=>W(e,r)),t instanceof E&&t.status===409&&(e.draft(`began`).value=``),!1}}
var ct={quick_replies:null,list:null,time:null,files:[]}
;function G(e,t){e.focus();
let n=()=>e.setSelectionRange(e.selectionStart,e.selectionEnd)
;n(),document.execCommand(`insertText`,!1,t),n()
}
var K=(e,t,n)=>r=>{let[,i=``,a=``,o=``]=/^(\s*)(.*?)(\s*)$/s.exec(r.value.slice(r.selectionStart,r.selectionEnd))??[]
;G(r,i+e+a+t+o);
let s=r.selectionEnd-o.length-(a?n??0:t.length)
;r.setSelectionRange(s,s)
}
,q=e=>t=>{t.selectionStart=t.value.slice(0,t.selectionStart).lastIndexOf(`
`)+1,G(t,t.value.slice(t.selectionStart,t.selectionEnd).split(`
`).map((t,n)=>`${e(n)} ${t}`).join(`
`))
}
,lt=[[`bold`,`M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10H9a2.5 2.5 0 0 0 0-5`,K(`**`,`**`)],[`italic`,`M7 3h5M4 13h5M9.5 3l-3 10`,K(`*`,`*`)],[`link`,`M6.5 5h-2a3 3 0 0 0 0 6h2M9.5 5h2a3 3 0 0 1 0 6h-2M5.5 8h5`,K(`[`,`](https://)`,1)],[`bullets`,`M6 4h8M6 8h8M6 12h8M2.5 4h0M2.5 8h0M2.5 12h0`,q(()=>`-`)],[`numbers`,`M7.5 4.5H14M7.5 11.5H14M2.3 3l1.2-.7v4.2M2 10c1-1.2 3-.3 2 1.2L2.2 13.5h2.3`,q(e=>`${e+1}.`)]]
;function J({draft:t,channel:n,model:r,isReply:a,isSending:s,onRemove:c}){let u=y(null)
,d=()=>u.current?.parentElement?.querySelector(`:scope > textarea`)
,f=l(!1)
;x(async()=>n&&V(n),n),w(()=>void oe(),[]),C(()=>{let{text:e,content:n}=t
;n.value&&(e.value=O(e.value,JSON.parse(n.value),ct)?.text??e.value),n.value=``
},[t.content.value]);
let{whole:m,signature:h=``}=B.value[n]??{}
,{options:g}=t
,{files:_,deleted:v}=t
,S=_.map((e,t)=>({...e,at:t})).filter(({at:e})=>!v.includes(e))
;return e(p,{children:[f.value&&e(dt,{draft:t,signature:g.signature===!1?``:h}),e(le,{files:S,onRemove:e=>{let n=S[e]
;!s&&n&&(t.removeFile(n.at),c?.(),d().focus())
}}),e(`div`,{ref:u,class:`row email-tools`,children:[lt.map(([t,n,r])=>e(o,{bare:!0,small:!0,iconLabel:z(t),onClick:()=>r(d()),children:e(`svg`,{class:`icon`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:e(`path`,{d:n})})},t)),e(ce,{model:r,onFiles:(e,n)=>{if(s)return;let r=t.files.length+1
,i=({type:e})=>!!n&&!!m&&/^image\/(png|jpeg|gif|webp)$/.test(e)
;t.addFiles(e,i),d().focus();
for(let[t,n]
of e.entries()){let e=/.$/.test(d().value.slice(0,d().selectionStart))
;i(n)&&G(d(),`${e?`
`:``}![${n.name.replace(/[[\]\\]/g,``)}](file:${r+t})
`)
}},low:!0}),e(o,{bare:!0,small:!0,icon:b,iconLabel:F(`responses.open`),onClick:()=>{M(t.text.value)===null&&(t.text.value+=t.text.value?`
/`:`/`),d().focus()
}}),e(o,{bare:!0,small:!0,icon:i,"aria-pressed":f.value,onClick:()=>f.value=!f.value,children:z(`preview`)}),e(`span`,{class:`grow`}),m&&a&&e(Y,{draft:t,name:`quote`}),m&&e(ut,{draft:t,signature:h})]})]})}
var Y=({draft:t,name:n})=>e(`label`,{children:[e(`input`,{type:`checkbox`,checked:t.options[n]!==!1,onChange:({currentTarget:e})=>t.change({[n]:e.checked})}),z(n)]})
;function ut({draft:n,signature:r}){let i=l(null)
,{busy:a,error:s,run:d}=h()
,f=e=>d(async()=>{await u(`PUT /v1/agents/me/signature`,{body:{signature:e}}),await Promise.all(Object.keys(B.value).map(V)),i.value=null
})
;return e(p,{children:[r&&e(Y,{draft:n,name:`signature`}),e(o,{bare:!0,small:!0,icon:c,iconLabel:r?z(`editSignature`):void 0,"aria-expanded":i.value!==null,onClick:()=>i.value=i.value===null?r:null,children:!r&&z(`signature`)}),i.value!==null&&e(`div`,{class:`email-signature`,children:[e(t,{label:z(`ownSignature`),lines:3,value:i.value,onInput:({currentTarget:e})=>i.value=e.value}),e(te,{text:s.value}),e(`div`,{class:`row`,children:[e(o,{small:!0,disabled:a.value,onClick:()=>f(i.value),children:z(`saveSignature`)}),e(o,{bare:!0,small:!0,disabled:a.value,onClick:()=>f(null),children:z(`defaultSignature`)})]})]})]})}
function dt({draft:t,signature:n}){let r=t.text.value.split(tt)
;return e(`div`,{class:`email-preview`,role:`group`,"aria-label":z(`preview`),tabIndex:0,children:[r.map((n,r)=>{if(r%3==0)return e(j,{text:n.trim(),markdown:!0},r);let i=r%3==2&&t.files[Number(n)-1]
;return i&&e(en,{file:i},r)}),n&&e(j,{text:n,markdown:!0})]})}
function en({file:t}){let n=l()
;return w(()=>{let e=new FileReader
;e.onload=()=>n.value=String(e.result),g(t).then(t=>t&&e.readAsDataURL(t))
},[t.id]),e(`img`,{src:n.value,alt:t.name})}
function tn({draft:t,label:n,channel:r,session:i=``,customer:a,isOptional:o,isBusy:s,children:c}){let l=d()
,{text:u,content:f,file:p}=t
,{finder:m,list:h,onKey:g}=N(i,{text:u,shown:f,file:p,isOn:!!r},i?``:r)
,_=m.found.value
;return e(`div`,{class:`labelled editor`,children:[e(`label`,{class:`label`,for:l,children:n}),e(`div`,{class:`composer`,children:[c,e(`textarea`,{id:l,dir:`auto`,rows:4,readOnly:s,required:!o&&t.files.length===t.deleted.length,placeholder:r&&!et()?D(`email.hint`):void 0,value:u.value,...h.activeId&&{"aria-autocomplete":`list`,"aria-controls":`responses`,"aria-activedescendant":h.activeId},onInput:({currentTarget:e})=>u.value=e.value,onKeyDown:e=>{!g(e)&&se(e)&&e.altKey&&(e.preventDefault(),e.currentTarget.form?.requestSubmit())
}}),r&&e(nt,{file:p}),r&&e(J,{draft:t,channel:r,isReply:!!i,isSending:s})]}),_&&e(P,{found:_,list:h,customer:a,channel:null})]})}
async function nn(e,t,{route:n,session:r=``,channel:i,fields:a}){let o=await H(i)
;t.dropDeleted();
let s=a.template?a:{text:t.text.value.trim(),...a}
,c=await(o?U(n,r,t,s):T(n,{token:S.peek()?.token,path:{session:r},header:t.header(s),body:s}))
,l=e.open(c.session,`own`)
;return i&&ue(l,{after:0,parts:t.parts,scope:a.forward?t.scope:void 0}),i&&!o&&it(l,t),t.clear(),c.session}
var X=10
,Z=new ee(()=>u(`GET /v1/channels`,{}))
;function rn({one:t}){let{data:n}=t.facts.value
,r=e=>t.model.thread.post({op:`data`,set:{[re]:e.join(`, `)}})
,i=t.model.events.value.flatMap(e=>`envelope`in e&&e.envelope?.bcc||[])
,a=t.written(`all`)
;return e(Q,{draft:a,channel:I(t),cc:R(t),onCc:r,data:n,hidden:i})}
function Q({draft:t,channel:n,to:i=``,cc:a,onCc:s,data:c={},hidden:l=[]}){let{bcc:u=[]}=t.options
,d=X-a.length-u.length
,f=[...A(i),...a,...u].map(e=>e.toLowerCase())
,m=e=>k(e)&&!f.includes(e.toLowerCase())
,h=c[`system.asked_by`]??``
,g=[h,...A(c[ae])]
,_=e=>l.some(t=>t.toLowerCase()===e.toLowerCase())
,v=A(c[ie]).filter(e=>m(e)&&!g.includes(e))
,y=v.filter(e=>!_(e))
,b=e=>t.change({bcc:e})
,x=f.length>0
;w(()=>void(x&&!Z.data.peek()&&Z.load()),[x]);
let S=Z.data.value?.channels.find(e=>e.name!==n&&f.includes(e.account?.toLowerCase()??``))
;return e(p,{children:[e($,{name:`Cc`,label:D(`email.addCc`),chosen:a,suggested:y,free:d,onChange:s}),B.value[n]?.whole&&e($,{name:`Bcc`,label:z(`addBcc`),chosen:u,suggested:v.filter(_),free:d,onChange:b}),m(h)&&e(`p`,{class:`caution`,role:`status`,children:[z(`missing`,{address:r(h)}),` `,e(o,{small:!0,disabled:d<1,onClick:()=>_(h)?b([...u,h]):s([...a,h]),children:z(_(h)?`addHidden`:`add`)})]}),S&&e(`p`,{class:`caution`,role:`status`,children:z(`ours`,{address:r(S.account??``),title:r(S.title)})})]})}
function $({name:t,label:n,chosen:r,suggested:i=[],free:a,onChange:s}){let c=e=>{let t=[...new Set([...r,...A(e.value)])]
;if(t.length>r.length+a||!t.every(k))return e.setCustomValidity(D(`email.badCc`));t.length>r.length&&s(t),e.value=``
}
;return e(`fieldset`,{class:`email-cc`,"aria-label":t,children:[t,`:`,r.map(t=>e(`span`,{class:`chip`,children:[e(`bdi`,{class:`cut`,children:t}),e(o,{bare:!0,small:!0,icon:ne,iconLabel:D(`email.remove`,{address:t}),onClick:()=>s(r.filter(e=>e!==t))})]},t)),i.slice(0,Math.max(a,0)).map(t=>e(o,{bare:!0,small:!0,icon:f,onClick:()=>s([...r,t]),children:e(`span`,{class:`cut`,children:D(`email.add`,{address:t})})},t)),e(`input`,{inputMode:`email`,autocomplete:`off`,"aria-label":n,placeholder:n,onInput:({currentTarget:e})=>e.setCustomValidity(``),onBlur:({currentTarget:e})=>c(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),c(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
export{J as a,B as c,nn as i,z as l,rn as n,W as o,tn as r,st as s,Q as t};