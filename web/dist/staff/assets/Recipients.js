const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./rich-editor.js`,`./defineProperty.js`,`./classPrivateFieldGet2.js`]))=>i.map(i=>d[i])
;import{$r as e,Dr as i,En as s,Et as T,Hr as t,Jn as a,Nn as o,Qr as n,Tt as c,Ur as l,Vr as u,Wt as N,ai as P,ci as V,cn as B,dr as z,er as R,ft as _,hr as H,ii as G,pn as F,pt as W,qr as S,ri as M,si as U,ut as r,vt as E,zt as D}from"./shared.js";import{J,K as ee,Q,Z as te,it as A,nt as j,tt}from"./channels.js";import{C,I,L,M as re,S as ie}from"./talk.js";import{K as ae,L as oe,S as se,T as ce,b,d,f,g,h,m,p,v,w,x,y}from"./work.js";var K=t({strong:`Bold`,em:`Italic`,link:`Link`,bullets:`Bulleted list`,numbers:`Numbered list`,tools:`Formatting and attachments`,address:`Link address`,apply:`Apply`,badLink:`Enter a web or email address.`,empty:`Write a message or attach a file.`,quote:`Quote`,signature:`Signature`,editSignature:`Edit your signature`,ownSignature:`Your signature, for all your emails`,saveSignature:`Save`,defaultSignature:`Use the mailbox's`,discard:`Discard the draft`,addBcc:`Add a hidden recipient`,missing:`{address} wrote the latest email and will not get this reply.`,add:`Add`,addHidden:`Add as Bcc`,ours:`{address} is our mailbox {title}, which gets a conversation of its own. To hand over a conversation, assign or transfer it instead.`},{de:()=>u(()=>import(`./email-de.js`),[],import.meta.url)})
,q=({draft:e,name:t})=>s(`label`,{children:[s(`input`,{type:`checkbox`,checked:e.options[t]!==!1,onChange:({currentTarget:n})=>e.change({[t]:n.checked})}),K(t)]})
;function le({draft:e,signature:t}){let n=S(null)
,{busy:r,error:i,run:o}=_()
,l=e=>o(async()=>{await a(`PUT /v1/agents/me/signature`,{body:{signature:e}}),await Promise.all(Object.keys(x.value).map(y)),n.value=null
})
;return s(V,{children:[t&&s(q,{draft:e,name:`signature`}),s(c,{bare:!0,small:!0,icon:N,iconLabel:t?K(`editSignature`):void 0,"aria-expanded":n.value!==null,onClick:()=>n.value=n.value===null?t:null,children:!t&&K(`signature`)}),n.value!==null&&s(`div`,{class:`email-signature`,children:[s(T,{label:K(`ownSignature`),lines:3,value:n.value,onInput:({currentTarget:e})=>n.value=e.value}),s(E,{text:i.value}),s(`div`,{class:`row`,children:[s(c,{small:!0,disabled:r.value,onClick:()=>l(n.value),children:K(`saveSignature`)}),s(c,{bare:!0,small:!0,disabled:r.value,onClick:()=>l(null),children:K(`defaultSignature`)})]})]})]})}
var ue={quick_replies:null,list:null,time:null,files:[]}
,de=[[`strong`,`M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10H9a2.5 2.5 0 0 0 0-5`],[`em`,`M7 3h5M4 13h5M9.5 3l-3 10`],[`link`,`M6.5 5h-2a3 3 0 0 0 0 6h2M9.5 5h2a3 3 0 0 1 0 6h-2M5.5 8h5`],[`bullets`,`M6 4h8M6 8h8M6 12h8M2.5 4h0M2.5 8h0M2.5 12h0`],[`numbers`,`M7.5 4.5H14M7.5 11.5H14M2.3 3l1.2-.7v4.2M2 10c1-1.2 3-.3 2 1.2L2.2 13.5h2.3`]]
,O=e(null)
,Y=()=>u(async()=>{let{Editor:e}=await import(`./rich-editor.js`)
;return{Editor:e}},__vite__mapDeps([0,1,2]),import.meta.url).then(({Editor:e})=>O.value=e,()=>O.value=`failed`)
;n(()=>void(o.value?.channels.some(({kind:e})=>e===`email`)&&!O.peek()&&Y()));
async function et({files:e},t,n){let[r,i]=[e.find(e=>e.id===t),new FileReader]
;n.alt=r?.name??``,i.onload=()=>n.src=String(i.result);
let a=r&&await z(r)
;a&&i.readAsDataURL(a)
}
function X(e){let{draft:t,channel:n,model:r,isReply:a,isSending:o,onRemove:l}=e
,{host:u,editor:N}=function(e){let{draft:t,id:n,label:r,hint:i,list:a,isSending:o}=e
,[s,c,l]=[M(null),M(e),M(null)]
;c.current=e;
let u=S(0)
,{value:N}=O
;return G(()=>{if(N||Y(),typeof N!=`function`||!s.current)return;let n=new N(s.current.appendChild(document.createElement(`div`)),t.text.peek(),{files:()=>t.files,onChange(e,n){t.text.value=e,u.value=u.peek()+1,n&&c.current.onInput?.(e)
},onKey:e=>c.current.onKey(e),loadPicture:(e,n)=>void et(t,e,n)})
;l.current=n,t.text.value=n.markdown;
let r=t.text.subscribe(e=>e!==n.markdown&&n.show(e))
;return e.takesFocus?.()&&n.view.focus(),()=>{r(),n.view.destroy(),n.view.dom.remove()
}},[N,t.text]),G(()=>{let e={id:n,class:`text`,dir:`auto`,tabindex:`0`,role:`textbox`,"aria-multiline":`true`,"aria-label":r,...!t.text.value&&{"aria-placeholder":i},...o&&{"aria-readonly":`true`},...a&&{"aria-autocomplete":`list`,"aria-controls":a.id,"aria-activedescendant":a.row}}
;l.current?.view.setProps({attributes:e,editable:()=>!o})
}),u.value,t.text.value,{host:s,editor:l}}(e)
,P=()=>N.current?.view.focus()
,B=S(!1)
;W(async()=>n&&y(n),n),G(()=>{let{text:e,content:n}=t
;n.value&&(e.value=ee(e.value,JSON.parse(n.value),ue)?.text??e.value),n.value=``
},[t.content.value]);
let{whole:z,signature:R=``}=x.value[n]??{}
,{files:_,deleted:H}=t
,U=_.map((e,t)=>({...e,at:t})).filter(({at:e})=>!H.includes(e))
;return s(V,{children:[s(`div`,{ref:u,class:`email-text-box`}),s(E,{text:O.value===`failed`?i(`part.failed`):``}),z&&R&&t.text.value&&t.options.signature!==!1&&s(`div`,{class:`email-signed`,children:s(re,{text:R,markdown:!0})}),s(ie,{files:U,onRemove:e=>{let n=U[e]
;!o&&n&&(t.removeFile(n.at),l?.(),P())
}}),B.value&&s(ne,{href:N.current?.link??``,onDone:e=>{B.value=!1,e===null?P():N.current?.setLink(e)
}}),s(`fieldset`,{class:`row email-tools`,"aria-label":K(`tools`),disabled:o,children:[de.map(([e,t])=>s(c,{bare:!0,small:!0,iconLabel:K(e),"aria-pressed":e===`link`?B.value||!!N.current?.link:!!N.current?.has(e),onClick:()=>e===`link`?B.value=!B.value:N.current?.toggle(e),children:s(`svg`,{class:`icon`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:s(`path`,{d:t})})},e)),s(C,{model:r,onFiles:(e,n)=>{if(o)return;let r=t.addFiles(e,({type:e})=>!!n&&!!z&&/^image\/(png|jpeg|gif|webp)$/.test(e))
;P();
for(let{id:e,isInline:t}
of r)t&&N.current?.insertPicture(e)
},low:!0}),s(c,{bare:!0,small:!0,icon:F,iconLabel:ae(`responses.open`),onClick:()=>{h(t.text.value)===null&&(t.text.value+=t.text.value?`
/`:`/`),P()
}}),s(`span`,{class:`grow`}),z&&a&&s(q,{draft:t,name:`quote`}),z&&s(le,{draft:t,signature:R})]})]})}
function ne({href:e,onDone:t}){let n=M(null)
,r=S(``)
;G(()=>{n.current?.focus(),n.current?.select()
},[]);
let i=()=>{let e=n.current?.value.trim()??``
,i=/^[a-z]+:(?!\d)/i.test(e)?``:A(e)?`mailto:`:`https://`
,a=e&&/^\S+\.\S+$/.test(e)?I(i+e):null
;e&&!a?r.value=K(`badLink`):t(a??``)
}
;return s(`div`,{class:`row email-link`,children:[s(`input`,{ref:n,class:`field grow`,dir:`ltr`,inputMode:`url`,"aria-label":K(`address`),placeholder:K(`address`),defaultValue:e,onKeyDown:e=>{e.isComposing||e.key!==`Enter`&&e.key!==`Escape`||(e.preventDefault(),e.key===`Enter`?i():t(null))
}}),s(c,{small:!0,onClick:i,children:K(`apply`)}),s(E,{text:r.value})]})}
function nt({draft:e,label:t,channel:n,session:r=``,customer:i,takesFocus:a,isBusy:o,children:c}){let l=P()
,{text:u,file:N}=e
,{finder:V,list:B,onKey:z}=m(r,e,{isOn:!!n,channel:r?``:n})
,R=V.found.value
,_=e=>{!z(e)&&L(e)&&e.altKey&&(e.preventDefault(),e.target.closest(`form`)?.requestSubmit())
}
;return s(`div`,{class:`labelled editor`,children:[s(`span`,{class:`label`,children:t}),s(`div`,{class:`composer`,children:[c,n?s(X,{draft:e,channel:n,id:l,label:t,hint:oe()?``:J(`email.hint`),isReply:!!r,isSending:o,takesFocus:()=>!!a,list:B.activeId?{id:p,row:B.activeId}:void 0,onKey:_}):s(`textarea`,{"aria-label":t,dir:`auto`,rows:4,readOnly:o,required:!0,value:u.value,onInput:({currentTarget:e})=>u.value=e.value,onKeyDown:_}),n&&s(ce,{file:N})]}),R&&s(f,{found:R,list:B,customer:i,channel:null})]})}
async function rt(e,t,{route:n,session:r=``,channel:i,data:a,fields:o}){if(t.isEmpty&&!o.template&&!o.forward)throw K(`empty`);let s=await v(i)
,c=o.template?o:{text:t.text.value.trim(),...o}
,l=await(s?b(n,r,t,{...g(t,a),...o}):H(n,{token:R.peek()?.token,path:{session:r},header:t.header(c),body:c}))
,u=e.open(l.session,`own`)
;return i&&se(u,{after:0,parts:t.parts,scope:o.forward?t.scope:void 0}),i&&!s&&d(u,t),t.clear(),l.session}
var it=10
,Z=new r(()=>a(`GET /v1/channels`,{}))
;function at({one:e}){let{data:t,channel:n}=e.facts.value
,r=e.model.events.value.flatMap(e=>`envelope`in e&&e.envelope?.bcc||[])
;return s(k,{draft:e.written(`all`),channel:n,data:t,hidden:r,isSending:e.isSending.value})}
function k({draft:e,channel:t,to:n=``,isSending:r,data:i={},hidden:a=[]}){let[o,{bcc:u=[],typedCc:N=``,typedBcc:P=``}]=[e.cc(i),e.options]
,B=it-o.length-u.length
,z=[...j(n),...o,...u].map(e=>e.toLowerCase())
,R=e=>A(e)&&!z.includes(e.toLowerCase())
,_=i[`system.asked_by`]??``
,H=[_,...j(i[tt])]
,G=e=>a.some(t=>t.toLowerCase()===e.toLowerCase())
,F=w(j(i[Q]),j(i[te])).filter(e=>R(e)&&!H.includes(e))
,W=F.filter(e=>!G(e))
,S=t=>r||e.change({cc:t})
,M=t=>r||e.change({bcc:t})
,T={free:B,isSending:r}
,E=z.length>0
;U(()=>void(E&&!Z.data.peek()&&Z.load()),[E]);
let D=Z.data.value?.channels.find(e=>e.name!==t&&z.includes(e.account?.toLowerCase()??``))
;return s(V,{children:[s($,{name:`Cc`,label:J(`email.addCc`),chosen:o,suggested:W,typed:N,onType:t=>e.change({typedCc:t}),onChange:S,...T}),x.value[t]?.whole&&s($,{name:`Bcc`,label:K(`addBcc`),chosen:u,suggested:F.filter(G),typed:P,onType:t=>e.change({typedBcc:t}),onChange:M,...T}),R(_)&&s(`p`,{class:`caution`,role:`status`,children:[K(`missing`,{address:l(_)}),` `,s(c,{small:!0,disabled:B<1,onClick:()=>G(_)?M([...u,_]):S([...o,_]),children:K(G(_)?`addHidden`:`add`)})]}),D&&s(`p`,{class:`caution`,role:`status`,children:K(`ours`,{address:l(D.account??``),title:l(D.title)})})]})}
function $({name:e,label:t,chosen:n,suggested:r=[],free:i,typed:a,isSending:o,onType:l,onChange:u}){let N=M(null)
,P=e=>{let t=w(n,j(e))
;return t.length<=n.length+i&&t.every(A)?t:null}
;G(()=>N.current?.setCustomValidity(a&&!P(a)?J(`email.badCc`):``));
let V=({value:e})=>{let t=e&&!o&&P(e)
;t&&t.length>n.length&&u(t),t&&l(void 0)
}
;return s(`fieldset`,{class:`email-cc`,"aria-label":e,children:[e,`:`,n.map(e=>s(`span`,{class:`chip`,children:[s(`bdi`,{class:`cut`,children:e}),s(c,{bare:!0,small:!0,icon:D,iconLabel:J(`email.remove`,{address:e}),onClick:()=>u(n.filter(t=>t!==e))})]},e)),r.slice(0,Math.max(i,0)).map(e=>s(c,{bare:!0,small:!0,icon:B,onClick:()=>u([...n,e]),children:s(`span`,{class:`cut`,children:J(`email.add`,{address:e})})},e)),s(`input`,{ref:N,value:a,readOnly:o,inputMode:`email`,autocomplete:`off`,"aria-label":t,placeholder:t,onInput:({currentTarget:e})=>l(e.value||void 0),onBlur:({currentTarget:e})=>V(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),V(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
export{X as a,rt as i,at as n,K as o,nt as r,k as t};