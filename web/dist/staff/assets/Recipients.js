const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./rich-editor.js`,`./defineProperty.js`,`./classPrivateFieldGet2.js`]))=>i.map(i=>d[i])
;import{Br as o,En as U,Fr as e,Gr as t,Ir as i,Jn as a,Kr as n,Lt as s,Mt as c,Pr as l,Qr as u,Vn as d,Xr as f,Zr as p,at as m,br as h,cr as g,dt as _,ei as v,it as y,nt as r,on as x,rr as z,ti as C,tn as G,vt as T,yn as E,yt as F}from"./shared.js";import{J,K as ee,Q as te,Z as ne,it as W,nt as A,tt}from"./channels.js";import{D as ie,H,L,O,V}from"./talk.js";import{A as ae,C as oe,D,E as se,I,N,O as R,S,V as B,Z,b,j,k,w,x as ce}from"./work.js";var K=e({strong:`Bold`,em:`Italic`,link:`Link`,bullets:`Bulleted list`,numbers:`Numbered list`,tools:`Formatting and attachments`,address:`Link address`,apply:`Apply`,badLink:`Enter a web or email address.`,empty:`Write a message or attach a file.`,quote:`Quote`,signature:`Signature`,editSignature:`Edit your signature`,ownSignature:`Your signature for this mailbox`,saveSignature:`Save`,defaultSignature:`Use the mailbox's`,discard:`Discard the draft`,addBcc:`Add a hidden recipient`,missing:`{address} wrote the latest email and will not get this reply.`,add:`Add`,addHidden:`Add as Bcc`,ours:`{address} is our mailbox {title}, which gets a conversation of its own. To hand over a conversation, assign or transfer it instead.`},{de:()=>l(()=>import(`./email-de.js`),[],import.meta.url)})
,q=({draft:e,name:t})=>E(`label`,{children:[E(`input`,{type:`checkbox`,checked:e.options[t]!==!1,onChange:({currentTarget:n})=>e.change({[t]:n.checked})}),K(t)]})
;function le({draft:e,channel:t,signature:n}){let r=o(null)
,{busy:i,error:a,run:c}=y()
,l=e=>c(async()=>{await d(`PUT /v1/agents/me/signature`,{body:{signature:e,channel:t}}),await Promise.all(Object.keys(D.value).map(R)),r.value=null
})
;return E(C,{children:[n&&E(q,{draft:e,name:`signature`}),E(T,{bare:!0,small:!0,icon:s,iconLabel:n?K(`editSignature`):void 0,"aria-expanded":r.value!==null,onClick:()=>r.value=r.value===null?n:null,children:!n&&K(`signature`)}),r.value!==null&&E(`div`,{class:`email-signature`,children:[E(F,{label:K(`ownSignature`),lines:3,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),E(_,{text:a.value}),E(`div`,{class:`row`,children:[E(T,{small:!0,disabled:i.value,onClick:()=>l(r.value),children:K(`saveSignature`)}),E(T,{bare:!0,small:!0,disabled:i.value,onClick:()=>l(null),children:K(`defaultSignature`)})]})]})]})}
var ue={quick_replies:null,list:null,time:null,files:[]}
,de=[[`strong`,`M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10H9a2.5 2.5 0 0 0 0-5`],[`em`,`M7 3h5M4 13h5M9.5 3l-3 10`],[`link`,`M6.5 5h-2a3 3 0 0 0 0 6h2M9.5 5h2a3 3 0 0 1 0 6h-2M5.5 8h5`],[`bullets`,`M6 4h8M6 8h8M6 12h8M2.5 4h0M2.5 8h0M2.5 12h0`],[`numbers`,`M7.5 4.5H14M7.5 11.5H14M2.3 3l1.2-.7v4.2M2 10c1-1.2 3-.3 2 1.2L2.2 13.5h2.3`]]
,M=n(null)
,Y=()=>l(async()=>{let{Editor:e}=await import(`./rich-editor.js`)
;return{Editor:e}},__vite__mapDeps([0,1,2]),import.meta.url).then(({Editor:e})=>M.value=e,()=>M.value=`failed`)
;t(()=>void(U.value?.channels.some(({kind:e})=>e===`email`)&&!M.peek()&&Y()));
async function et({files:e},t,n){let[r,i]=[e.find(e=>e.id===t),new FileReader]
;n.alt=r?.name??``,i.onload=()=>n.src=String(i.result);
let a=r&&await z(r)
;a&&i.readAsDataURL(a)
}
function X(e){let{draft:t,channel:n,model:r,isReply:i,isSending:a,onRemove:s}=e
,{host:c,editor:l}=function(e){let{draft:t,id:n,label:r,hint:i,list:a,isSending:s}=e
,[c,l,u]=[f(null),f(e),f(null)]
;l.current=e;
let d=o(0)
,{value:m}=M
;return p(()=>{if(m||Y(),typeof m!=`function`||!c.current)return;let n=new m(c.current.appendChild(document.createElement(`div`)),t.text.peek(),{files:()=>t.files,onChange(e,n){t.text.value=e,d.value=d.peek()+1,n&&l.current.onInput?.(e)
},onKey:e=>l.current.onKey(e),loadPicture:(e,n)=>void et(t,e,n)})
;u.current=n,t.text.value=n.markdown;
let r=t.text.subscribe(e=>e!==n.markdown&&n.show(e))
;return e.takesFocus?.()&&n.view.focus(),()=>{r(),n.view.destroy(),n.view.dom.remove()
}},[m,t.text]),p(()=>{let e={id:n,class:`text`,dir:`auto`,tabindex:`0`,role:`textbox`,"aria-multiline":`true`,"aria-label":r,...!t.text.value&&{"aria-placeholder":i},...s&&{"aria-readonly":`true`},...a&&{"aria-autocomplete":`list`,"aria-controls":a.id,"aria-activedescendant":a.row}}
;u.current?.view.setProps({attributes:e,editable:()=>!s})
}),d.value,t.text.value,{host:c,editor:u}}(e)
,u=()=>l.current?.view.focus()
,d=o(!1)
;m(async()=>n&&R(n),n),p(()=>{let{text:e,content:n}=t
;n.value&&(e.value=ee(e.value,JSON.parse(n.value),ue)?.text??e.value),n.value=``
},[t.content.value]);
let{whole:g,signature:v=``}=D.value[n]??{}
,{files:y,deletedPictures:U}=t
,z=y.map((e,t)=>({...e,at:t})).filter(({at:e})=>!U.includes(e))
;return E(C,{children:[E(`div`,{ref:c,class:`email-text-box`}),E(_,{text:M.value===`failed`?h(`part.failed`):``}),g&&v&&t.text.value&&t.options.signature!==!1&&E(`div`,{class:`email-signed`,children:E(L,{text:v,markdown:!0})}),E(ie,{files:z,onRemove:e=>{let n=z[e]
;!a&&n&&(t.removeFile(n.at),s?.(),u())
}}),d.value&&E(re,{href:l.current?.link??``,onDone:e=>{d.value=!1,e===null?u():l.current?.setLink(e)
}}),E(`fieldset`,{class:`row email-tools`,"aria-label":K(`tools`),disabled:a,children:[de.map(([e,t])=>E(T,{bare:!0,small:!0,iconLabel:K(e),"aria-pressed":e===`link`?d.value||!!l.current?.link:!!l.current?.has(e),onClick:()=>e===`link`?d.value=!d.value:l.current?.toggle(e),children:E(`svg`,{class:`icon`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:E(`path`,{d:t})})},e)),E(O,{model:r,onFiles:(e,n)=>{if(a)return;let r=t.addFiles(e,({type:e})=>!!n&&!!g&&/^image\/(png|jpeg|gif|webp)$/.test(e))
;u();
for(let{id:e,isInline:t}
of r)t&&l.current?.insertPicture(e)
},small:!0}),E(T,{bare:!0,small:!0,icon:x,iconLabel:Z(`responses.open`),onClick:()=>{w(t.text.value)===null&&(t.text.value+=t.text.value?`
/`:`/`),u()
}}),E(`span`,{class:`grow`}),g&&i&&E(q,{draft:t,name:`quote`}),g&&E(le,{draft:t,channel:n,signature:v})]})]})}
function re({href:e,onDone:t}){let n=f(null)
,r=o(``)
;p(()=>{n.current?.focus(),n.current?.select()
},[]);
let i=()=>{let e=n.current?.value.trim()??``
,i=/^[a-z]+:(?!\d)/i.test(e)?``:W(e)?`mailto:`:`https://`
,a=e&&/^\S+\.\S+$/.test(e)?V(i+e):null
;e&&!a?r.value=K(`badLink`):t(a??``)
}
;return E(`div`,{class:`row email-link`,children:[E(`input`,{ref:n,class:`field grow`,dir:`ltr`,inputMode:`url`,"aria-label":K(`address`),placeholder:K(`address`),defaultValue:e,onKeyDown:e=>{e.isComposing||e.key!==`Enter`&&e.key!==`Escape`||(e.preventDefault(),e.key===`Enter`?i():t(null))
}}),E(T,{small:!0,onClick:i,children:K(`apply`)}),E(_,{text:r.value})]})}
function nt({draft:e,label:t,channel:n,session:r=``,customer:i,takesFocus:a,isBusy:o,children:s}){let c=u()
,{text:l,file:d}=e
,{finder:f,list:p,onKey:m}=oe(r,e,{isOn:!!n,channel:r?``:n})
,h=f.found.value
,g=e=>{!m(e)&&H(e)&&e.altKey&&(e.preventDefault(),e.target.closest(`form`)?.requestSubmit())
}
;return E(`div`,{class:`labelled editor`,children:[E(`span`,{class:`label`,children:t}),E(`div`,{class:`composer`,children:[s,n?E(X,{draft:e,channel:n,id:c,label:t,hint:B()?``:J(`email.hint`),isReply:!!r,isSending:o,takesFocus:()=>!!a,list:p.activeId?{id:S,row:p.activeId}:void 0,onKey:g}):E(`textarea`,{"aria-label":t,dir:`auto`,rows:4,readOnly:o,required:!0,value:l.value,onInput:({currentTarget:e})=>l.value=e.value,onKeyDown:g}),n&&E(I,{file:d})]}),h&&E(ce,{found:h,list:p,customer:i,channel:null})]})}
async function rt(e,t,{route:n,session:r=``,channel:i,data:o,fields:s}){if(t.isEmpty&&!s.template&&!s.forward)throw K(`empty`);let c=await ae(i)
,l=s.template?s:{text:t.text.value.trim(),...s}
,u=await(c?k(n,r,t,{...se(t,o),...s}):g(n,{token:a.peek()?.token,path:{session:r},header:t.idempotencyHeader(l),body:l}))
,d=e.open(u.session,`own`)
;return i&&j(d,{after:0,parts:t.parts,scope:s.forward?t.scope:void 0}),i&&!c&&b(d,t),t.clear(),u.session}
var it=10
,P=new r(()=>d(`GET /v1/channels`,{}))
;function at({conversation:e}){let{data:t,channel:n}=e.facts.value
,r=e.model.events.value.flatMap(e=>`envelope`in e&&e.envelope?.bcc||[])
;return E(Q,{draft:e.fullDraft(`all`),channel:n,data:t,earlierBcc:r,isSending:e.isSending.value})}
function Q({draft:e,channel:t,to:n=``,isSending:r,data:a={},earlierBcc:o=[]}){let[s,{bcc:c=[],typedCc:l=``,typedBcc:u=``}]=[e.cc(a),e.options]
,d=it-s.length-c.length
,f=[...A(n),...s,...c].map(e=>e.toLowerCase())
,p=e=>W(e)&&!f.includes(e.toLowerCase())
,m=a[`system.asked_by`]??``
,h=[m,...A(a[tt])]
,g=e=>o.some(t=>t.toLowerCase()===e.toLowerCase())
,_=N(A(a[te]),A(a[ne])).filter(e=>p(e)&&!h.includes(e))
,y=_.filter(e=>!g(e))
,U=t=>r||e.change({cc:t})
,x=t=>r||e.change({bcc:t})
,z={remaining:d,isSending:r}
,G=f.length>0
;v(()=>void(G&&!P.data.peek()&&P.load()),[G]);
let F=P.data.value?.channels.find(e=>e.name!==t&&f.includes(e.account?.toLowerCase()??``))
;return E(C,{children:[E($,{name:`Cc`,label:J(`email.addCc`),chosen:s,suggested:y,typed:l,onType:t=>e.change({typedCc:t}),onChange:U,...z}),D.value[t]?.whole&&E($,{name:`Bcc`,label:K(`addBcc`),chosen:c,suggested:_.filter(g),typed:u,onType:t=>e.change({typedBcc:t}),onChange:x,...z}),p(m)&&E(`p`,{class:`caution`,role:`status`,children:[K(`missing`,{address:i(m)}),` `,E(T,{small:!0,disabled:d<1,onClick:()=>g(m)?x([...c,m]):U([...s,m]),children:K(g(m)?`addHidden`:`add`)})]}),F&&E(`p`,{class:`caution`,role:`status`,children:K(`ours`,{address:i(F.account??``),title:i(F.title)})})]})}
function $({name:e,label:t,chosen:n,suggested:r=[],remaining:i,typed:a,isSending:o,onType:s,onChange:l}){let u=f(null)
,d=e=>{let t=N(n,A(e))
;return t.length<=n.length+i&&t.every(W)?t:null}
;p(()=>u.current?.setCustomValidity(a&&!d(a)?J(`email.badCc`):``));
let m=({value:e})=>{let t=e&&!o&&d(e)
;t&&t.length>n.length&&l(t),t&&s(void 0)
}
;return E(`fieldset`,{class:`email-cc`,"aria-label":e,children:[e,`:`,n.map(e=>E(`span`,{class:`chip`,children:[E(`bdi`,{class:`cut`,children:e}),E(T,{bare:!0,small:!0,icon:c,iconLabel:J(`email.remove`,{address:e}),onClick:()=>l(n.filter(t=>t!==e))})]},e)),r.slice(0,Math.max(i,0)).map(e=>E(T,{bare:!0,small:!0,icon:G,onClick:()=>l([...n,e]),children:E(`span`,{class:`cut`,children:J(`email.add`,{address:e})})},e)),E(`input`,{ref:u,value:a,readOnly:o,inputMode:`email`,autocomplete:`off`,"aria-label":t,placeholder:t,onInput:({currentTarget:e})=>s(e.value||void 0),onBlur:({currentTarget:e})=>m(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),m(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
export{X as a,rt as i,at as n,K as o,nt as r,Q as t};