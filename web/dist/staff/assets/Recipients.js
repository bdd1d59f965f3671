const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./rich-editor.js`,`./defineProperty.js`,`./classPrivateFieldGet2.js`]))=>i.map(i=>d[i])
;import{$r as e,Dr as t,En as n,Et as r,Hr as i,Jn as a,Nn as o,Qr as s,Tt as c,Ur as l,Vr as u,Wt as d,ai as f,ci as p,cn as m,dr as h,dt as g,er as _,ft as v,hr as y,ii as b,mt as x,pn as S,pt as C,qr as w,ri as T,si as E,ut as ee,vr as te,vt as D,yr as ne,zt as re}from"./shared.js";import{J as O,K as ie,Q as ae,Z as oe,it as k,nt as A,tt as se}from"./channels.js";import{C as ce,I as le,L as ue,M as de,S as et}from"./talk.js";import{P as tt,S as nt,U as j,_ as rt,b as M,d as N,f as P,g as F,h as I,m as L,p as R,v as it,y as z}from"./work.js";var B=i({strong:`Bold`,em:`Italic`,link:`Link`,bullets:`Bulleted list`,numbers:`Numbered list`,tools:`Formatting and attachments`,address:`Link address`,apply:`Apply`,badLink:`Enter a web or email address.`,empty:`Write a message or attach a file.`,tooMuch:`This email has more formatting than can be sent. Remove some of it.`,quote:`Quote`,signature:`Signature`,editSignature:`Edit your signature`,ownSignature:`Your signature, for all your emails`,saveSignature:`Save`,defaultSignature:`Use the mailbox's`,discard:`Discard the draft`,addBcc:`Add a hidden recipient`,missing:`{address} wrote the latest email and will not get this reply.`,add:`Add`,addHidden:`Add as Bcc`,ours:`{address} is our mailbox {title}, which gets a conversation of its own. To hand over a conversation, assign or transfer it instead.`,unknown:`The server did not confirm the email. Send it again unchanged, and it will go out only once.`},{de:()=>u(()=>import(`./email-de.js`),[],import.meta.url)})
,at=2
,ot=12e4
,st=1e3
,V=e({})
;async function H(e){let t=await a(`GET /v1/channels/{name}/email`,{path:{name:e}})
;return V.value={...V.value,[e]:t},t}
var U=async e=>!!e&&!!(e in V.value?V.value[e]:await H(e))?.whole
;async function W(e,t,n,r){let{bcc:i,quote:a,signature:o}=n.options
,s=n.file.value?it(n.file.value)[0]:void 0
,c=n.text.value.trim()
;if(c.split(/[*_`[]/).length>st&&/\*|\\|\]\(/.test(c))throw B(`tooMuch`);let u=new FormData
;u.append(`email`,JSON.stringify({text:c,bcc:i,quote:a,signature:o,response:s,...r}));
for(let e
 of n.files){let t=await h(e)
;if(!t)throw j(`write.lostFile`,{file:l(e.name)});u.append(`file`,t,e.name||`file`)
}let d={path:{session:t},header:n.header(),file:u,timeoutMs:ot,onProgress(){}}
,f=0
;return ne(()=>y(e,{...d,token:_.peek()?.token}),e=>{if(e.code===`no_file_store`||e.status===429)throw e;if(f++>=at)throw B(`unknown`)})}
function G(e,{files:t}){let n=t[Number(e.field?.match(/^file\.(\d+)$/)?.[1])-1]
;return n?`${l(n.name)}: ${x({...e,field:`text`})}`:e.status===422&&/^b?cc$/.test(e.field??``)?O(`email.badCc`):x(e)}
async function ct(e,{after:t,next:n}){let r=e.written(`all`)
;r.dropDeleted();
try{if(!await U(e.facts.value.channel))return null;let{seq:i}=await W(`POST /v1/sessions/{session}/messages`,e.session,r,{cc:r.cc(e.facts.value.data),...I(e,t),...n===`park`&&{snooze:{}},...n===`conclude`&&{complete:{}}})
;return z(e,M(e,i-1)),!0}catch(t){return e.trouble.value=g(t,e=>G(e,r)),t instanceof te&&t.status===409&&(e.draft(`began`).value=``),!1}}
var K=({draft:e,name:t})=>n(`label`,{children:[n(`input`,{type:`checkbox`,checked:e.options[t]!==!1,onChange:({currentTarget:n})=>e.change({[t]:n.checked})}),B(t)]})
;function lt({draft:e,signature:t}){let i=w(null)
,{busy:o,error:s,run:l}=v()
,u=e=>l(async()=>{await a(`PUT /v1/agents/me/signature`,{body:{signature:e}}),await Promise.all(Object.keys(V.value).map(H)),i.value=null
})
;return n(p,{children:[t&&n(K,{draft:e,name:`signature`}),n(c,{bare:!0,small:!0,icon:d,iconLabel:t?B(`editSignature`):void 0,"aria-expanded":i.value!==null,onClick:()=>i.value=i.value===null?t:null,children:!t&&B(`signature`)}),i.value!==null&&n(`div`,{class:`email-signature`,children:[n(r,{label:B(`ownSignature`),lines:3,value:i.value,onInput:({currentTarget:e})=>i.value=e.value}),n(D,{text:s.value}),n(`div`,{class:`row`,children:[n(c,{small:!0,disabled:o.value,onClick:()=>u(i.value),children:B(`saveSignature`)}),n(c,{bare:!0,small:!0,disabled:o.value,onClick:()=>u(null),children:B(`defaultSignature`)})]})]})]})}
var ut={quick_replies:null,list:null,time:null,files:[]}
,dt=[[`strong`,`M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10H9a2.5 2.5 0 0 0 0-5`],[`em`,`M7 3h5M4 13h5M9.5 3l-3 10`],[`link`,`M6.5 5h-2a3 3 0 0 0 0 6h2M9.5 5h2a3 3 0 0 1 0 6h-2M5.5 8h5`],[`bullets`,`M6 4h8M6 8h8M6 12h8M2.5 4h0M2.5 8h0M2.5 12h0`],[`numbers`,`M7.5 4.5H14M7.5 11.5H14M2.3 3l1.2-.7v4.2M2 10c1-1.2 3-.3 2 1.2L2.2 13.5h2.3`]]
,q=e(null)
,J=()=>u(async()=>{let{Editor:e}=await import(`./rich-editor.js`)
;return{Editor:e}},__vite__mapDeps([0,1,2]),import.meta.url).then(({Editor:e})=>q.value=e,()=>q.value=`failed`)
;s(()=>void(o.value?.channels.some(({kind:e})=>e===`email`)&&!q.peek()&&J()));
async function en({files:e},t,n){let[r,i]=[e.find(e=>e.id===t),new FileReader]
;n.alt=r?.name??``,i.onload=()=>n.src=String(i.result);
let a=r&&await h(r)
;a&&i.readAsDataURL(a)
}
function Y(e){let{draft:t,id:n,label:r,hint:i,list:a,isSending:o}=e
,[s,c,l]=[T(null),T(e),T(null)]
;c.current=e;
let u=w(0)
,{value:d}=q
;return b(()=>{if(d||J(),typeof d!=`function`||!s.current)return;let n=new d(s.current.appendChild(document.createElement(`div`)),t.text.peek(),{files:()=>t.files,onChange(e,n){t.text.value=e,u.value=u.peek()+1,n&&c.current.onInput?.(e)
},onKey:e=>c.current.onKey(e),loadPicture:(e,n)=>void en(t,e,n)})
;l.current=n,t.text.value=n.markdown;
let r=t.text.subscribe(e=>e!==n.markdown&&n.show(e))
;return e.takesFocus?.()&&n.view.focus(),()=>{r(),n.view.destroy(),n.view.dom.remove()
}},[d,t.text]),b(()=>{let e={id:n,class:`text`,dir:`auto`,tabindex:`0`,role:`textbox`,"aria-multiline":`true`,"aria-label":r,...!t.text.value&&{"aria-placeholder":i},...o&&{"aria-readonly":`true`},...a&&{"aria-autocomplete":`list`,"aria-controls":a.id,"aria-activedescendant":a.row}}
;l.current?.view.setProps({attributes:e,editable:()=>!o})
}),u.value,t.text.value,{host:s,editor:l}}
function X(e){let{draft:r,channel:i,model:a,isReply:o,isSending:s,onRemove:l}=e
,{host:u,editor:d}=Y(e)
,f=()=>d.current?.view.focus()
,m=w(!1)
;C(async()=>i&&H(i),i),b(()=>{let{text:e,content:t}=r
;t.value&&(e.value=ie(e.value,JSON.parse(t.value),ut)?.text??e.value),t.value=``
},[r.content.value]);
let{whole:h,signature:g=``}=V.value[i]??{}
,{files:_,deleted:v}=r
,y=_.map((e,t)=>({...e,at:t})).filter(({at:e})=>!v.includes(e))
,x=e=>{let t=y[e]
;!s&&t&&(r.removeFile(t.at),l?.(),f())
}
,T=(e,t)=>{if(s)return;let n=r.addFiles(e,({type:e})=>!!t&&!!h&&/^image\/(png|jpeg|gif|webp)$/.test(e))
;f();
for(let{id:e,isInline:t}
of n)t&&d.current?.insertPicture(e)
}
,E=()=>m.value=!m.value
;return n(p,{children:[n(`div`,{ref:u,class:`email-text-box`}),n(D,{text:q.value===`failed`?t(`part.failed`):``}),h&&g&&r.text.value&&r.options.signature!==!1&&n(`div`,{class:`email-signed`,children:n(de,{text:g,markdown:!0})}),n(et,{files:y,onRemove:x}),m.value&&n(tn,{href:d.current?.link??``,onDone:e=>{m.value=!1,e===null?f():d.current?.setLink(e)
}}),n(`fieldset`,{class:`row email-tools`,"aria-label":B(`tools`),disabled:s,children:[dt.map(([e,t])=>n(c,{bare:!0,small:!0,iconLabel:B(e),"aria-pressed":e===`link`?m.value||!!d.current?.link:!!d.current?.has(e),onClick:()=>e===`link`?E():d.current?.toggle(e),children:n(`svg`,{class:`icon`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:n(`path`,{d:t})})},e)),n(ce,{model:a,onFiles:T,low:!0}),n(c,{bare:!0,small:!0,icon:S,iconLabel:j(`responses.open`),onClick:()=>{L(r.text.value)===null&&(r.text.value+=r.text.value?`
/`:`/`),f()
}}),n(`span`,{class:`grow`}),h&&o&&n(K,{draft:r,name:`quote`}),h&&n(lt,{draft:r,signature:g})]})]})}
function tn({href:e,onDone:t}){let r=T(null)
,i=w(``)
;b(()=>{r.current?.focus(),r.current?.select()
},[]);
let a=()=>{let e=r.current?.value.trim()??``
,n=/^[a-z]+:(?!\d)/i.test(e)?``:k(e)?`mailto:`:`https://`
,a=e&&/^\S+\.\S+$/.test(e)?le(n+e):null
;e&&!a?i.value=B(`badLink`):t(a??``)
}
;return n(`div`,{class:`row email-link`,children:[n(`input`,{ref:r,class:`field grow`,dir:`ltr`,inputMode:`url`,"aria-label":B(`address`),placeholder:B(`address`),defaultValue:e,onKeyDown:e=>{e.isComposing||e.key!==`Enter`&&e.key!==`Escape`||(e.preventDefault(),e.key===`Enter`?a():t(null))
}}),n(c,{small:!0,onClick:a,children:B(`apply`)}),n(D,{text:i.value})]})}
function nn({draft:e,label:t,channel:r,session:i=``,customer:a,takesFocus:o,isBusy:s,children:c}){let l=f()
,{text:u,file:d}=e
,{finder:p,list:m,onKey:h}=R(i,e,{isOn:!!r,channel:i?``:r})
,g=p.found.value
,_=e=>{!h(e)&&ue(e)&&e.altKey&&(e.preventDefault(),e.target.closest(`form`)?.requestSubmit())
}
;return n(`div`,{class:`labelled editor`,children:[n(`span`,{class:`label`,children:t}),n(`div`,{class:`composer`,children:[c,r?n(X,{draft:e,channel:r,id:l,label:t,hint:tt()?``:O(`email.hint`),isReply:!!i,isSending:s,takesFocus:()=>!!o,list:m.activeId?{id:P,row:m.activeId}:void 0,onKey:_}):n(`textarea`,{"aria-label":t,dir:`auto`,rows:4,readOnly:s,required:!0,value:u.value,onInput:({currentTarget:e})=>u.value=e.value,onKeyDown:_}),r&&n(rt,{file:d})]}),g&&n(N,{found:g,list:m,customer:a,channel:null})]})}
async function rn(e,t,{route:n,session:r=``,channel:i,fields:a}){if(t.isEmpty&&!a.template&&!a.forward)throw B(`empty`);let o=await U(i)
;t.dropDeleted();
let s=a.template?a:{text:t.text.value.trim(),...a}
,c=await(o?W(n,r,t,s):y(n,{token:_.peek()?.token,path:{session:r},header:t.header(s),body:s}))
,l=e.open(c.session,`own`)
;return i&&z(l,{after:0,parts:t.parts,scope:a.forward?t.scope:void 0}),i&&!o&&F(l,t),t.clear(),c.session}
var an=10
,Z=new ee(()=>a(`GET /v1/channels`,{}))
;function on({one:e}){let{data:t,channel:r}=e.facts.value
,i=e.model.events.value.flatMap(e=>`envelope`in e&&e.envelope?.bcc||[])
;return n(Q,{draft:e.written(`all`),channel:r,data:t,hidden:i,isSending:e.isSending.value})}
function Q({draft:e,channel:t,to:r=``,isSending:i,data:a={},hidden:o=[]}){let[s,{bcc:u=[]}]=[e.cc(a),e.options]
,d=an-s.length-u.length
,f=[...A(r),...s,...u].map(e=>e.toLowerCase())
,m=e=>k(e)&&!f.includes(e.toLowerCase())
,h=a[`system.asked_by`]??``
,g=[h,...A(a[se])]
,_=e=>o.some(t=>t.toLowerCase()===e.toLowerCase())
,v=nt(A(a[ae]),A(a[oe])).filter(e=>m(e)&&!g.includes(e))
,y=v.filter(e=>!_(e))
,b=t=>i||e.change({cc:t})
,x=t=>i||e.change({bcc:t})
,S=f.length>0
;E(()=>void(S&&!Z.data.peek()&&Z.load()),[S]);
let C=Z.data.value?.channels.find(e=>e.name!==t&&f.includes(e.account?.toLowerCase()??``))
;return n(p,{children:[n($,{name:`Cc`,label:O(`email.addCc`),chosen:s,suggested:y,free:d,onChange:b}),V.value[t]?.whole&&n($,{name:`Bcc`,label:B(`addBcc`),chosen:u,suggested:v.filter(_),free:d,onChange:x}),m(h)&&n(`p`,{class:`caution`,role:`status`,children:[B(`missing`,{address:l(h)}),` `,n(c,{small:!0,disabled:d<1,onClick:()=>_(h)?x([...u,h]):b([...s,h]),children:B(_(h)?`addHidden`:`add`)})]}),C&&n(`p`,{class:`caution`,role:`status`,children:B(`ours`,{address:l(C.account??``),title:l(C.title)})})]})}
function $({name:e,label:t,chosen:r,suggested:i=[],free:a,onChange:o}){let s=e=>{let t=[...new Set([...r,...A(e.value)])]
;if(t.length>r.length+a||!t.every(k))return e.setCustomValidity(O(`email.badCc`));t.length>r.length&&o(t),e.value=``
}
;return n(`fieldset`,{class:`email-cc`,"aria-label":e,children:[e,`:`,r.map(e=>n(`span`,{class:`chip`,children:[n(`bdi`,{class:`cut`,children:e}),n(c,{bare:!0,small:!0,icon:re,iconLabel:O(`email.remove`,{address:e}),onClick:()=>o(r.filter(t=>t!==e))})]},e)),i.slice(0,Math.max(a,0)).map(e=>n(c,{bare:!0,small:!0,icon:m,onClick:()=>o([...r,e]),children:n(`span`,{class:`cut`,children:O(`email.add`,{address:e})})},e)),n(`input`,{inputMode:`email`,autocomplete:`off`,"aria-label":t,placeholder:t,onInput:({currentTarget:e})=>e.setCustomValidity(``),onBlur:({currentTarget:e})=>s(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),s(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
export{X as a,V as c,rn as i,B as l,on as n,G as o,nn as r,ct as s,Q as t};