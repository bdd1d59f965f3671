const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./rich-editor.js`,`./defineProperty.js`,`./classPrivateFieldGet2.js`]))=>i.map(i=>d[i])
;import{Br as a,En as b,Fr as e,Gr as t,Ir as i,Kr as n,Lt as o,Mt as s,Pr as B,Qr as l,Vn as u,Xr as F,Zr as U,at as p,br as m,cr as h,dt as g,ei as _,ir as v,it as y,nt as r,on as x,qn as S,ti as C,tn as w,vt as M,yn as E,yt as D}from"./shared.js";import{J,K as ee,Q as te,Z as ne,it as W,nt as P,tt}from"./channels.js";import{D as ie,H,L,O as ae,V}from"./talk.js";import{A,D as oe,I as se,N,O,T,V as R,Z,c,d,f,j,k,l as G,u as ce}from"./work.js";var K=e({strong:`Bold`,em:`Italic`,link:`Link`,bullets:`Bulleted list`,numbers:`Numbered list`,tools:`Formatting and attachments`,address:`Link address`,apply:`Apply`,badLink:`Enter a web or email address.`,empty:`Write a message or attach a file.`,quote:`Quote`,signature:`Signature`,editSignature:`Edit your signature`,ownSignature:`Your signature for this mailbox`,saveSignature:`Save`,defaultSignature:`Use the mailbox's`,discard:`Discard the draft`,addBcc:`Add a hidden recipient`,missing:`{address} wrote the latest email and will not get this reply.`,add:`Add`,addHidden:`Add as Bcc`,ours:`{address} is our mailbox {title}, which gets a conversation of its own. To hand over a conversation, assign or transfer it instead.`},{de:()=>B(()=>import(`./email-de.js`),[],import.meta.url)})
,q=({draft:e,name:t})=>E(`label`,{children:[E(`input`,{type:`checkbox`,checked:e.options[t]!==!1,onChange:({currentTarget:n})=>e.change({[t]:n.checked})}),K(t)]})
;function le({draft:e,channel:t,signature:n}){let r=a(null)
,{busy:i,error:s,run:B}=y()
,l=e=>B(async()=>{await u(`PUT /v1/agents/me/signature`,{body:{signature:e,channel:t}}),await Promise.all(Object.keys(A.value).map(O)),r.value=null
})
;return E(C,{children:[n&&E(q,{draft:e,name:`signature`}),E(M,{bare:!0,small:!0,icon:o,iconLabel:n?K(`editSignature`):void 0,"aria-expanded":r.value!==null,onClick:()=>r.value=r.value===null?n:null,children:!n&&K(`signature`)}),r.value!==null&&E(`div`,{class:`email-signature`,children:[E(D,{label:K(`ownSignature`),lines:3,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),E(g,{text:s.value}),E(`div`,{class:`row`,children:[E(M,{small:!0,disabled:i.value,onClick:()=>l(r.value),children:K(`saveSignature`)}),E(M,{bare:!0,small:!0,disabled:i.value,onClick:()=>l(null),children:K(`defaultSignature`)})]})]})]})}
var ue={quick_replies:null,list:null,time:null,files:[]}
,de=[[`strong`,`M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10H9a2.5 2.5 0 0 0 0-5`],[`em`,`M7 3h5M4 13h5M9.5 3l-3 10`],[`link`,`M6.5 5h-2a3 3 0 0 0 0 6h2M9.5 5h2a3 3 0 0 1 0 6h-2M5.5 8h5`],[`bullets`,`M6 4h8M6 8h8M6 12h8M2.5 4h0M2.5 8h0M2.5 12h0`],[`numbers`,`M7.5 4.5H14M7.5 11.5H14M2.3 3l1.2-.7v4.2M2 10c1-1.2 3-.3 2 1.2L2.2 13.5h2.3`]]
,I=n(null)
,Y=()=>B(async()=>{let{Editor:e}=await import(`./rich-editor.js`)
;return{Editor:e}},__vite__mapDeps([0,1,2]),import.meta.url).then(({Editor:e})=>I.value=e,()=>I.value=`failed`)
;t(()=>void(b.value?.channels.some(({kind:e})=>e===`email`)&&!I.peek()&&Y()));
async function et({files:e},t,n){let[r,i]=[e.find(e=>e.id===t),new FileReader]
;n.alt=r?.name??``,i.onload=()=>n.src=String(i.result);
let a=r&&await v(r)
;a&&i.readAsDataURL(a)
}
function X(e){let{draft:t,channel:n,model:r,isReply:i,isSending:o,onRemove:s}=e
,{host:B,editor:l}=function(e){let{draft:t,id:n,label:r,hint:i,list:o,isSending:s}=e
,[B,l,u]=[F(null),F(e),F(null)]
;l.current=e;
let p=a(0)
,{value:m}=I
;return U(()=>{if(m||Y(),typeof m!=`function`||!B.current)return;let n=new m(B.current.appendChild(document.createElement(`div`)),t.text.peek(),{files:()=>t.files,onChange(e,n){t.text.value=e,p.value=p.peek()+1,n&&l.current.onInput?.(e)
},onKey:e=>l.current.onKey(e),loadPicture:(e,n)=>void et(t,e,n)})
;u.current=n,t.text.value=n.markdown;
let r=t.text.subscribe(e=>e!==n.markdown&&n.show(e))
;return e.takesFocus?.()&&n.view.focus(),()=>{r(),n.view.destroy(),n.view.dom.remove()
}},[m,t.text]),U(()=>{let e={id:n,class:`text`,dir:`auto`,tabindex:`0`,role:`textbox`,"aria-multiline":`true`,"aria-label":r,...!t.text.value&&{"aria-placeholder":i},...s&&{"aria-readonly":`true`},...o&&{"aria-autocomplete":`list`,"aria-controls":o.id,"aria-activedescendant":o.row}}
;u.current?.view.setProps({attributes:e,editable:()=>!s})
}),p.value,t.text.value,{host:B,editor:u}}(e)
,u=()=>l.current?.view.focus()
,h=a(!1)
;p(async()=>n&&O(n),n),U(()=>{let{text:e,content:n}=t
;n.value&&(e.value=ee(e.value,JSON.parse(n.value),ue)?.text??e.value),n.value=``
},[t.content.value]);
let{whole:_,signature:v=``}=A.value[n]??{}
,{files:y,deleted:b}=t
,S=y.map((e,t)=>({...e,at:t})).filter(({at:e})=>!b.includes(e))
;return E(C,{children:[E(`div`,{ref:B,class:`email-text-box`}),E(g,{text:I.value===`failed`?m(`part.failed`):``}),_&&v&&t.text.value&&t.options.signature!==!1&&E(`div`,{class:`email-signed`,children:E(L,{text:v,markdown:!0})}),E(ie,{files:S,onRemove:e=>{let n=S[e]
;!o&&n&&(t.removeFile(n.at),s?.(),u())
}}),h.value&&E(re,{href:l.current?.link??``,onDone:e=>{h.value=!1,e===null?u():l.current?.setLink(e)
}}),E(`fieldset`,{class:`row email-tools`,"aria-label":K(`tools`),disabled:o,children:[de.map(([e,t])=>E(M,{bare:!0,small:!0,iconLabel:K(e),"aria-pressed":e===`link`?h.value||!!l.current?.link:!!l.current?.has(e),onClick:()=>e===`link`?h.value=!h.value:l.current?.toggle(e),children:E(`svg`,{class:`icon`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:E(`path`,{d:t})})},e)),E(ae,{model:r,onFiles:(e,n)=>{if(o)return;let r=t.addFiles(e,({type:e})=>!!n&&!!_&&/^image\/(png|jpeg|gif|webp)$/.test(e))
;u();
for(let{id:e,isInline:t}
of r)t&&l.current?.insertPicture(e)
},low:!0}),E(M,{bare:!0,small:!0,icon:x,iconLabel:Z(`responses.open`),onClick:()=>{f(t.text.value)===null&&(t.text.value+=t.text.value?`
/`:`/`),u()
}}),E(`span`,{class:`grow`}),_&&i&&E(q,{draft:t,name:`quote`}),_&&E(le,{draft:t,channel:n,signature:v})]})]})}
function re({href:e,onDone:t}){let n=F(null)
,r=a(``)
;U(()=>{n.current?.focus(),n.current?.select()
},[]);
let i=()=>{let e=n.current?.value.trim()??``
,i=/^[a-z]+:(?!\d)/i.test(e)?``:W(e)?`mailto:`:`https://`
,a=e&&/^\S+\.\S+$/.test(e)?V(i+e):null
;e&&!a?r.value=K(`badLink`):t(a??``)
}
;return E(`div`,{class:`row email-link`,children:[E(`input`,{ref:n,class:`field grow`,dir:`ltr`,inputMode:`url`,"aria-label":K(`address`),placeholder:K(`address`),defaultValue:e,onKeyDown:e=>{e.isComposing||e.key!==`Enter`&&e.key!==`Escape`||(e.preventDefault(),e.key===`Enter`?i():t(null))
}}),E(M,{small:!0,onClick:i,children:K(`apply`)}),E(g,{text:r.value})]})}
function nt({draft:e,label:t,channel:n,session:r=``,customer:i,takesFocus:a,isBusy:o,children:s}){let B=l()
,{text:u,file:F}=e
,{finder:U,list:p,onKey:m}=d(r,e,{isOn:!!n,channel:r?``:n})
,h=U.found.value
,g=e=>{!m(e)&&H(e)&&e.altKey&&(e.preventDefault(),e.target.closest(`form`)?.requestSubmit())
}
;return E(`div`,{class:`labelled editor`,children:[E(`span`,{class:`label`,children:t}),E(`div`,{class:`composer`,children:[s,n?E(X,{draft:e,channel:n,id:B,label:t,hint:R()?``:J(`email.hint`),isReply:!!r,isSending:o,takesFocus:()=>!!a,list:p.activeId?{id:ce,row:p.activeId}:void 0,onKey:g}):E(`textarea`,{"aria-label":t,dir:`auto`,rows:4,readOnly:o,required:!0,value:u.value,onInput:({currentTarget:e})=>u.value=e.value,onKeyDown:g}),n&&E(se,{file:F})]}),h&&E(G,{found:h,list:p,customer:i,channel:null})]})}
async function rt(e,t,{route:n,session:r=``,channel:i,data:a,fields:o}){if(t.isEmpty&&!o.template&&!o.forward)throw K(`empty`);let s=await oe(i)
,B=o.template?o:{text:t.text.value.trim(),...o}
,l=await(s?k(n,r,t,{...T(t,a),...o}):h(n,{token:S.peek()?.token,path:{session:r},header:t.header(B),body:B}))
,u=e.open(l.session,`own`)
;return i&&j(u,{after:0,parts:t.parts,scope:o.forward?t.scope:void 0}),i&&!s&&c(u,t),t.clear(),l.session}
var it=10
,z=new r(()=>u(`GET /v1/channels`,{}))
;function at({one:e}){let{data:t,channel:n}=e.facts.value
,r=e.model.events.value.flatMap(e=>`envelope`in e&&e.envelope?.bcc||[])
;return E(Q,{draft:e.written(`all`),channel:n,data:t,hidden:r,isSending:e.isSending.value})}
function Q({draft:e,channel:t,to:n=``,isSending:r,data:a={},hidden:o=[]}){let[s,{bcc:B=[],typedCc:l=``,typedBcc:u=``}]=[e.cc(a),e.options]
,F=it-s.length-B.length
,U=[...P(n),...s,...B].map(e=>e.toLowerCase())
,p=e=>W(e)&&!U.includes(e.toLowerCase())
,m=a[`system.asked_by`]??``
,h=[m,...P(a[tt])]
,g=e=>o.some(t=>t.toLowerCase()===e.toLowerCase())
,v=N(P(a[te]),P(a[ne])).filter(e=>p(e)&&!h.includes(e))
,y=v.filter(e=>!g(e))
,b=t=>r||e.change({cc:t})
,x=t=>r||e.change({bcc:t})
,S={free:F,isSending:r}
,w=U.length>0
;_(()=>void(w&&!z.data.peek()&&z.load()),[w]);
let D=z.data.value?.channels.find(e=>e.name!==t&&U.includes(e.account?.toLowerCase()??``))
;return E(C,{children:[E($,{name:`Cc`,label:J(`email.addCc`),chosen:s,suggested:y,typed:l,onType:t=>e.change({typedCc:t}),onChange:b,...S}),A.value[t]?.whole&&E($,{name:`Bcc`,label:K(`addBcc`),chosen:B,suggested:v.filter(g),typed:u,onType:t=>e.change({typedBcc:t}),onChange:x,...S}),p(m)&&E(`p`,{class:`caution`,role:`status`,children:[K(`missing`,{address:i(m)}),` `,E(M,{small:!0,disabled:F<1,onClick:()=>g(m)?x([...B,m]):b([...s,m]),children:K(g(m)?`addHidden`:`add`)})]}),D&&E(`p`,{class:`caution`,role:`status`,children:K(`ours`,{address:i(D.account??``),title:i(D.title)})})]})}
function $({name:e,label:t,chosen:n,suggested:r=[],free:i,typed:a,isSending:o,onType:B,onChange:l}){let u=F(null)
,p=e=>{let t=N(n,P(e))
;return t.length<=n.length+i&&t.every(W)?t:null}
;U(()=>u.current?.setCustomValidity(a&&!p(a)?J(`email.badCc`):``));
let m=({value:e})=>{let t=e&&!o&&p(e)
;t&&t.length>n.length&&l(t),t&&B(void 0)
}
;return E(`fieldset`,{class:`email-cc`,"aria-label":e,children:[e,`:`,n.map(e=>E(`span`,{class:`chip`,children:[E(`bdi`,{class:`cut`,children:e}),E(M,{bare:!0,small:!0,icon:s,iconLabel:J(`email.remove`,{address:e}),onClick:()=>l(n.filter(t=>t!==e))})]},e)),r.slice(0,Math.max(i,0)).map(e=>E(M,{bare:!0,small:!0,icon:w,onClick:()=>l([...n,e]),children:E(`span`,{class:`cut`,children:J(`email.add`,{address:e})})},e)),E(`input`,{ref:u,value:a,readOnly:o,inputMode:`email`,autocomplete:`off`,"aria-label":t,placeholder:t,onInput:({currentTarget:e})=>B(e.value||void 0),onBlur:({currentTarget:e})=>m(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),m(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
export{X as a,rt as i,at as n,K as o,nt as r,Q as t};