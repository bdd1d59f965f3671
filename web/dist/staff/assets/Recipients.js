import{En as e,Et as t,Gr as n,Kt as r,Tt as i,Ur as a,Wr as o,Wt as s,Xn as c,Yr as l,_r as u,ai as d,br as f,cn as p,dt as m,ft as h,li as g,mt as _,nr as v,oi as y,pn as b,pr as x,pt as S,si as C,ti as ee,ui as w,ut as te,vt as ne,xr as re,zt as T}from"./shared.js";import{G as E,X as ie,Z as ae,et as oe,q as D,rt as O,tt as k}from"./channels.js";import{N as se,b as ce,j as le,k as A,x as ue}from"./talk.js";import{C as de,E as et,R as tt,S as nt,T as rt,_ as it,b as j,g as M,h as N,p as P,q as F,v as I,w as L,y as R}from"./work.js";var z=o({bold:`Bold`,italic:`Italic`,link:`Link`,bullets:`Bulleted list`,numbers:`Numbered list`,preview:`Preview`,quote:`Quote`,signature:`Signature`,editSignature:`Edit your signature`,ownSignature:`Your signature, for all your emails`,saveSignature:`Save`,defaultSignature:`Use the mailbox's`,discard:`Discard the draft`,addBcc:`Add a hidden recipient`,missing:`{address} wrote the latest email and will not get this reply.`,add:`Add`,addHidden:`Add as Bcc`,ours:`{address} is our mailbox {title}, which gets a conversation of its own. To hand over a conversation, assign or transfer it instead.`,unknown:`The server did not confirm the email. Send it again unchanged, and it will go out only once.`},{de:()=>a(()=>import(`./email-de.js`),[],import.meta.url)})
,at=2
,ot=12e4
,B=ee({})
;async function V(e){let t=await c(`GET /v1/channels/{name}/email`,{path:{name:e}}).catch(e=>{if(e.status!==404)throw e;return null})
;return B.value={...B.value,[e]:t},t}
var H=async e=>!!e&&!!(e in B.value?B.value[e]:await V(e))?.whole
;async function U(e,t,r,i){let{bcc:a,quote:o,signature:s}=r.options
,c=r.file.value?et(r.file.value)[0]:void 0
,l=new FormData
;l.append(`email`,JSON.stringify({text:r.text.value.trim(),bcc:a,quote:o,signature:s,response:c,...i}));
for(let e
 of r.files){let t=await x(e)
;if(!t)throw F(`write.lostFile`,{file:n(e.name)});l.append(`file`,t,e.name||`file`)
}let d={path:{session:t},header:r.header(),file:l,timeoutMs:ot,onProgress(){}}
,f=0
;return re(()=>u(e,{...d,token:v.peek()?.token}),e=>{if(e.code===`no_file_store`||e.status===429)throw e;if(f++>=at)throw z(`unknown`)})}
function W(e,{files:t}){let r=t[Number(e.field?.match(/^file\.(\d+)$/)?.[1])-1]
;return r?`${n(r.name)}: ${_({...e,field:`text`})}`:e.status===422&&/^b?cc$/.test(e.field??``)?D(`email.badCc`):_(e)}
async function st(e,{after:t,next:n}){let r=e.written(`all`)
;r.dropDeleted();
try{if(!await H(I(e)))return null;let i=e.model.files?.limits.peek()?.largest??1/0
,a=r.files.findIndex(({size:e})=>e>i)+1
;if(a)throw new f(413,{code:`file_too_large`,field:`file.${a}`,limit:i});let{seq:o}=await U(`POST /v1/sessions/{session}/messages`,e.session,r,{cc:R(e),...it(e,t),...n===`park`&&{snooze:{}},...n===`conclude`&&{complete:{}}})
;return L(e,o),!0}catch(t){return e.trouble.value=m(t,e=>W(e,r)),t instanceof f&&t.status===409&&(e.draft(`began`).value=``),!1}}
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
;function J({draft:t,channel:n,model:a,isReply:o,isSending:s,onRemove:c}){let u=d(null)
,f=()=>u.current?.parentElement?.querySelector(`:scope > textarea`)
,p=l(!1)
;S(async()=>n&&V(n),n),g(()=>void le(),[]),y(()=>{let{text:e,content:n}=t
;n.value&&(e.value=E(e.value,JSON.parse(n.value),ct)?.text??e.value),n.value=``
},[t.content.value]);
let{whole:m,signature:h=``}=B.value[n]??{}
,{options:_}=t
,{files:v,deleted:x}=t
,C=v.map((e,t)=>({...e,at:t})).filter(({at:e})=>!x.includes(e))
;return e(w,{children:[p.value&&e(dt,{draft:t,signature:_.signature===!1?``:h}),e(ce,{files:C,onRemove:e=>{let n=C[e]
;!s&&n&&(t.removeFile(n.at),c?.(),f().focus())
}}),e(`div`,{ref:u,class:`row email-tools`,children:[lt.map(([t,n,r])=>e(i,{bare:!0,small:!0,iconLabel:z(t),onClick:()=>r(f()),children:e(`svg`,{class:`icon`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:e(`path`,{d:n})})},t)),e(ue,{model:a,onFiles:(e,n)=>{if(s)return;let r=t.files.length+1
,i=({type:e})=>!!n&&!!m&&/^image\/(png|jpeg|gif|webp)$/.test(e)
;t.addFiles(e,i),f().focus();
for(let[t,n]
of e.entries()){let e=/.$/.test(f().value.slice(0,f().selectionStart))
;i(n)&&G(f(),`${e?`
`:``}![${n.name.replace(/[[\]\\]/g,``)}](file:${r+t})
`)
}},low:!0}),e(i,{bare:!0,small:!0,icon:b,iconLabel:F(`responses.open`),onClick:()=>{M(t.text.value)===null&&(t.text.value+=t.text.value?`
/`:`/`),f().focus()
}}),e(i,{bare:!0,small:!0,icon:r,"aria-pressed":p.value,onClick:()=>p.value=!p.value,children:z(`preview`)}),e(`span`,{class:`grow`}),m&&o&&e(Y,{draft:t,name:`quote`}),m&&e(ut,{draft:t,signature:h})]})]})}
var Y=({draft:t,name:n})=>e(`label`,{children:[e(`input`,{type:`checkbox`,checked:t.options[n]!==!1,onChange:({currentTarget:e})=>t.change({[n]:e.checked})}),z(n)]})
;function ut({draft:n,signature:r}){let a=l(null)
,{busy:o,error:u,run:d}=h()
,f=e=>d(async()=>{await c(`PUT /v1/agents/me/signature`,{body:{signature:e}}),await Promise.all(Object.keys(B.value).map(V)),a.value=null
})
;return e(w,{children:[r&&e(Y,{draft:n,name:`signature`}),e(i,{bare:!0,small:!0,icon:s,iconLabel:r?z(`editSignature`):void 0,"aria-expanded":a.value!==null,onClick:()=>a.value=a.value===null?r:null,children:!r&&z(`signature`)}),a.value!==null&&e(`div`,{class:`email-signature`,children:[e(t,{label:z(`ownSignature`),lines:3,value:a.value,onInput:({currentTarget:e})=>a.value=e.value}),e(ne,{text:u.value}),e(`div`,{class:`row`,children:[e(i,{small:!0,disabled:o.value,onClick:()=>f(a.value),children:z(`saveSignature`)}),e(i,{bare:!0,small:!0,disabled:o.value,onClick:()=>f(null),children:z(`defaultSignature`)})]})]})]})}
function dt({draft:t,signature:n}){let r=t.text.value.split(nt)
;return e(`div`,{class:`email-preview`,role:`group`,"aria-label":z(`preview`),tabIndex:0,children:[r.map((n,r)=>{if(r%3==0)return e(A,{text:n.trim(),markdown:!0},r);let i=r%3==2&&t.files[Number(n)-1]
;return i&&e(en,{file:i},r)}),n&&e(A,{text:n,markdown:!0})]})}
function en({file:t}){let n=l()
;return g(()=>{let e=new FileReader
;e.onload=()=>n.value=String(e.result),x(t).then(t=>t&&e.readAsDataURL(t))
},[t.id]),e(`img`,{src:n.value,alt:t.name})}
function tn({draft:t,label:n,channel:r,session:i=``,customer:a,isOptional:o,isBusy:s,children:c}){let l=C()
,{text:u,content:d,file:f}=t
,{finder:p,list:m,onKey:h}=N(i,{text:u,shown:d,file:f,isOn:!!r},i?``:r)
,g=p.found.value
;return e(`div`,{class:`labelled editor`,children:[e(`label`,{class:`label`,for:l,children:n}),e(`div`,{class:`composer`,children:[c,e(`textarea`,{id:l,dir:`auto`,rows:4,readOnly:s,required:!o&&t.files.length===t.deleted.length,placeholder:r&&!tt()?D(`email.hint`):void 0,value:u.value,...m.activeId&&{"aria-autocomplete":`list`,"aria-controls":`responses`,"aria-activedescendant":m.activeId},onInput:({currentTarget:e})=>u.value=e.value,onKeyDown:e=>{!h(e)&&se(e)&&e.altKey&&(e.preventDefault(),e.currentTarget.form?.requestSubmit())
}}),r&&e(rt,{file:f}),r&&e(J,{draft:t,channel:r,isReply:!!i,isSending:s})]}),g&&e(P,{found:g,list:m,customer:a,channel:null})]})}
async function nn(e,t,{route:n,session:r=``,channel:i,fields:a}){let o=await H(i)
;t.dropDeleted();
let s=a.template?a:{text:t.text.value.trim(),...a}
,c=await(o?U(n,r,t,s):u(n,{token:v.peek()?.token,path:{session:r},header:t.header(s),body:s}))
,l=e.open(c.session,`own`)
;return i&&de(l,{after:0,parts:t.parts,scope:a.forward?t.scope:void 0}),i&&!o&&j(l,t),t.clear(),c.session}
var X=10
,Z=new te(()=>c(`GET /v1/channels`,{}))
;function rn({one:t}){let{data:n}=t.facts.value
,r=e=>t.model.thread.post({op:`data`,set:{[ae]:e.join(`, `)}})
,i=t.model.events.value.flatMap(e=>`envelope`in e&&e.envelope?.bcc||[])
,a=t.written(`all`)
;return e(Q,{draft:a,channel:I(t),cc:R(t),onCc:r,data:n,hidden:i})}
function Q({draft:t,channel:r,to:a=``,cc:o,onCc:s,data:c={},hidden:l=[]}){let{bcc:u=[]}=t.options
,d=X-o.length-u.length
,f=[...k(a),...o,...u].map(e=>e.toLowerCase())
,p=e=>O(e)&&!f.includes(e.toLowerCase())
,m=c[`system.asked_by`]??``
,h=[m,...k(c[oe])]
,_=e=>l.some(t=>t.toLowerCase()===e.toLowerCase())
,v=k(c[ie]).filter(e=>p(e)&&!h.includes(e))
,y=v.filter(e=>!_(e))
,b=e=>t.change({bcc:e})
,x=f.length>0
;g(()=>void(x&&!Z.data.peek()&&Z.load()),[x]);
let S=Z.data.value?.channels.find(e=>e.name!==r&&f.includes(e.account?.toLowerCase()??``))
;return e(w,{children:[e($,{name:`Cc`,label:D(`email.addCc`),chosen:o,suggested:y,free:d,onChange:s}),B.value[r]?.whole&&e($,{name:`Bcc`,label:z(`addBcc`),chosen:u,suggested:v.filter(_),free:d,onChange:b}),p(m)&&e(`p`,{class:`caution`,role:`status`,children:[z(`missing`,{address:n(m)}),` `,e(i,{small:!0,disabled:d<1,onClick:()=>_(m)?b([...u,m]):s([...o,m]),children:z(_(m)?`addHidden`:`add`)})]}),S&&e(`p`,{class:`caution`,role:`status`,children:z(`ours`,{address:n(S.account??``),title:n(S.title)})})]})}
function $({name:t,label:n,chosen:r,suggested:a=[],free:o,onChange:s}){let c=e=>{let t=[...new Set([...r,...k(e.value)])]
;if(t.length>r.length+o||!t.every(O))return e.setCustomValidity(D(`email.badCc`));t.length>r.length&&s(t),e.value=``
}
;return e(`fieldset`,{class:`email-cc`,"aria-label":t,children:[t,`:`,r.map(t=>e(`span`,{class:`chip`,children:[e(`bdi`,{class:`cut`,children:t}),e(i,{bare:!0,small:!0,icon:T,iconLabel:D(`email.remove`,{address:t}),onClick:()=>s(r.filter(e=>e!==t))})]},t)),a.slice(0,Math.max(o,0)).map(t=>e(i,{bare:!0,small:!0,icon:p,onClick:()=>s([...r,t]),children:e(`span`,{class:`cut`,children:D(`email.add`,{address:t})})},t)),e(`input`,{inputMode:`email`,autocomplete:`off`,"aria-label":n,placeholder:n,onInput:({currentTarget:e})=>e.setCustomValidity(``),onBlur:({currentTarget:e})=>c(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),c(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
export{J as a,B as c,nn as i,z as l,rn as n,W as o,tn as r,st as s,Q as t};