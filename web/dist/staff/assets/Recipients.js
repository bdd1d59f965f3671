const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./rich-editor.js`,`./defineProperty.js`,`./classPrivateFieldGet2.js`]))=>i.map(i=>d[i])
;import{$r as e,Dr as i,En as s,Et as T,Hr as t,Jn as a,Nn as o,Qr as n,Tt as c,Ur as l,Vr as u,Wt as B,ai as V,ci as G,cn as W,dr as H,er as g,ft as _,hr as v,ii as y,pn as b,pt as x,qr as S,ri as P,si as w,ut as r,vt as E,zt as F}from"./shared.js";import{J,K as ee,Q,Z as te,it as A,nt as j,tt}from"./channels.js";import{C,I,L as re,M,S as ie}from"./talk.js";import{A as ae,D,E as oe,K as se,L,M as R,N,O,d,f,h,k,m,p,w as ce}from"./work.js";var K=t({strong:`Bold`,em:`Italic`,link:`Link`,bullets:`Bulleted list`,numbers:`Numbered list`,tools:`Formatting and attachments`,address:`Link address`,apply:`Apply`,badLink:`Enter a web or email address.`,empty:`Write a message or attach a file.`,quote:`Quote`,signature:`Signature`,editSignature:`Edit your signature`,ownSignature:`Your signature, for all your emails`,saveSignature:`Save`,defaultSignature:`Use the mailbox's`,discard:`Discard the draft`,addBcc:`Add a hidden recipient`,missing:`{address} wrote the latest email and will not get this reply.`,add:`Add`,addHidden:`Add as Bcc`,ours:`{address} is our mailbox {title}, which gets a conversation of its own. To hand over a conversation, assign or transfer it instead.`},{de:()=>u(()=>import(`./email-de.js`),[],import.meta.url)})
,q=({draft:e,name:t})=>s(`label`,{children:[s(`input`,{type:`checkbox`,checked:e.options[t]!==!1,onChange:({currentTarget:n})=>e.change({[t]:n.checked})}),K(t)]})
;function le({draft:e,signature:t}){let n=S(null)
,{busy:r,error:i,run:o}=_()
,l=e=>o(async()=>{await a(`PUT /v1/agents/me/signature`,{body:{signature:e}}),await Promise.all(Object.keys(k.value).map(D)),n.value=null
})
;return s(G,{children:[t&&s(q,{draft:e,name:`signature`}),s(c,{bare:!0,small:!0,icon:B,iconLabel:t?K(`editSignature`):void 0,"aria-expanded":n.value!==null,onClick:()=>n.value=n.value===null?t:null,children:!t&&K(`signature`)}),n.value!==null&&s(`div`,{class:`email-signature`,children:[s(T,{label:K(`ownSignature`),lines:3,value:n.value,onInput:({currentTarget:e})=>n.value=e.value}),s(E,{text:i.value}),s(`div`,{class:`row`,children:[s(c,{small:!0,disabled:r.value,onClick:()=>l(n.value),children:K(`saveSignature`)}),s(c,{bare:!0,small:!0,disabled:r.value,onClick:()=>l(null),children:K(`defaultSignature`)})]})]})]})}
var ue={quick_replies:null,list:null,time:null,files:[]}
,de=[[`strong`,`M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10H9a2.5 2.5 0 0 0 0-5`],[`em`,`M7 3h5M4 13h5M9.5 3l-3 10`],[`link`,`M6.5 5h-2a3 3 0 0 0 0 6h2M9.5 5h2a3 3 0 0 1 0 6h-2M5.5 8h5`],[`bullets`,`M6 4h8M6 8h8M6 12h8M2.5 4h0M2.5 8h0M2.5 12h0`],[`numbers`,`M7.5 4.5H14M7.5 11.5H14M2.3 3l1.2-.7v4.2M2 10c1-1.2 3-.3 2 1.2L2.2 13.5h2.3`]]
,z=e(null)
,Y=()=>u(async()=>{let{Editor:e}=await import(`./rich-editor.js`)
;return{Editor:e}},__vite__mapDeps([0,1,2]),import.meta.url).then(({Editor:e})=>z.value=e,()=>z.value=`failed`)
;n(()=>void(o.value?.channels.some(({kind:e})=>e===`email`)&&!z.peek()&&Y()));
async function et({files:e},t,n){let[r,i]=[e.find(e=>e.id===t),new FileReader]
;n.alt=r?.name??``,i.onload=()=>n.src=String(i.result);
let a=r&&await H(r)
;a&&i.readAsDataURL(a)
}
function X(e){let{draft:t,channel:n,model:r,isReply:a,isSending:o,onRemove:l}=e
,{host:u,editor:B}=function(e){let{draft:t,id:n,label:r,hint:i,list:a,isSending:o}=e
,[s,c,l]=[P(null),P(e),P(null)]
;c.current=e;
let u=S(0)
,{value:B}=z
;return y(()=>{if(B||Y(),typeof B!=`function`||!s.current)return;let n=new B(s.current.appendChild(document.createElement(`div`)),t.text.peek(),{files:()=>t.files,onChange(e,n){t.text.value=e,u.value=u.peek()+1,n&&c.current.onInput?.(e)
},onKey:e=>c.current.onKey(e),loadPicture:(e,n)=>void et(t,e,n)})
;l.current=n,t.text.value=n.markdown;
let r=t.text.subscribe(e=>e!==n.markdown&&n.show(e))
;return e.takesFocus?.()&&n.view.focus(),()=>{r(),n.view.destroy(),n.view.dom.remove()
}},[B,t.text]),y(()=>{let e={id:n,class:`text`,dir:`auto`,tabindex:`0`,role:`textbox`,"aria-multiline":`true`,"aria-label":r,...!t.text.value&&{"aria-placeholder":i},...o&&{"aria-readonly":`true`},...a&&{"aria-autocomplete":`list`,"aria-controls":a.id,"aria-activedescendant":a.row}}
;l.current?.view.setProps({attributes:e,editable:()=>!o})
}),u.value,t.text.value,{host:s,editor:l}}(e)
,V=()=>B.current?.view.focus()
,W=S(!1)
;x(async()=>n&&D(n),n),y(()=>{let{text:e,content:n}=t
;n.value&&(e.value=ee(e.value,JSON.parse(n.value),ue)?.text??e.value),n.value=``
},[t.content.value]);
let{whole:H,signature:g=``}=k.value[n]??{}
,{files:_,deleted:v}=t
,w=_.map((e,t)=>({...e,at:t})).filter(({at:e})=>!v.includes(e))
;return s(G,{children:[s(`div`,{ref:u,class:`email-text-box`}),s(E,{text:z.value===`failed`?i(`part.failed`):``}),H&&g&&t.text.value&&t.options.signature!==!1&&s(`div`,{class:`email-signed`,children:s(M,{text:g,markdown:!0})}),s(ie,{files:w,onRemove:e=>{let n=w[e]
;!o&&n&&(t.removeFile(n.at),l?.(),V())
}}),W.value&&s(ne,{href:B.current?.link??``,onDone:e=>{W.value=!1,e===null?V():B.current?.setLink(e)
}}),s(`fieldset`,{class:`row email-tools`,"aria-label":K(`tools`),disabled:o,children:[de.map(([e,t])=>s(c,{bare:!0,small:!0,iconLabel:K(e),"aria-pressed":e===`link`?W.value||!!B.current?.link:!!B.current?.has(e),onClick:()=>e===`link`?W.value=!W.value:B.current?.toggle(e),children:s(`svg`,{class:`icon`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:s(`path`,{d:t})})},e)),s(C,{model:r,onFiles:(e,n)=>{if(o)return;let r=t.addFiles(e,({type:e})=>!!n&&!!H&&/^image\/(png|jpeg|gif|webp)$/.test(e))
;V();
for(let{id:e,isInline:t}
of r)t&&B.current?.insertPicture(e)
},low:!0}),s(c,{bare:!0,small:!0,icon:b,iconLabel:se(`responses.open`),onClick:()=>{h(t.text.value)===null&&(t.text.value+=t.text.value?`
/`:`/`),V()
}}),s(`span`,{class:`grow`}),H&&a&&s(q,{draft:t,name:`quote`}),H&&s(le,{draft:t,signature:g})]})]})}
function ne({href:e,onDone:t}){let n=P(null)
,r=S(``)
;y(()=>{n.current?.focus(),n.current?.select()
},[]);
let i=()=>{let e=n.current?.value.trim()??``
,i=/^[a-z]+:(?!\d)/i.test(e)?``:A(e)?`mailto:`:`https://`
,a=e&&/^\S+\.\S+$/.test(e)?I(i+e):null
;e&&!a?r.value=K(`badLink`):t(a??``)
}
;return s(`div`,{class:`row email-link`,children:[s(`input`,{ref:n,class:`field grow`,dir:`ltr`,inputMode:`url`,"aria-label":K(`address`),placeholder:K(`address`),defaultValue:e,onKeyDown:e=>{e.isComposing||e.key!==`Enter`&&e.key!==`Escape`||(e.preventDefault(),e.key===`Enter`?i():t(null))
}}),s(c,{small:!0,onClick:i,children:K(`apply`)}),s(E,{text:r.value})]})}
function nt({draft:e,label:t,channel:n,session:r=``,customer:i,takesFocus:a,isBusy:o,children:c}){let l=V()
,{text:u,file:B}=e
,{finder:G,list:W,onKey:H}=m(r,e,{isOn:!!n,channel:r?``:n})
,g=G.found.value
,_=e=>{!H(e)&&re(e)&&e.altKey&&(e.preventDefault(),e.target.closest(`form`)?.requestSubmit())
}
;return s(`div`,{class:`labelled editor`,children:[s(`span`,{class:`label`,children:t}),s(`div`,{class:`composer`,children:[c,n?s(X,{draft:e,channel:n,id:l,label:t,hint:L()?``:J(`email.hint`),isReply:!!r,isSending:o,takesFocus:()=>!!a,list:W.activeId?{id:p,row:W.activeId}:void 0,onKey:_}):s(`textarea`,{"aria-label":t,dir:`auto`,rows:4,readOnly:o,required:!0,value:u.value,onInput:({currentTarget:e})=>u.value=e.value,onKeyDown:_}),n&&s(N,{file:B})]}),g&&s(f,{found:g,list:W,customer:i,channel:null})]})}
async function rt(e,t,{route:n,session:r=``,channel:i,data:a,fields:o}){if(t.isEmpty&&!o.template&&!o.forward)throw K(`empty`);let s=await oe(i)
,c=o.template?o:{text:t.text.value.trim(),...o}
,l=await(s?O(n,r,t,{...ce(t,a),...o}):v(n,{token:g.peek()?.token,path:{session:r},header:t.header(c),body:c}))
,u=e.open(l.session,`own`)
;return i&&ae(u,{after:0,parts:t.parts,scope:o.forward?t.scope:void 0}),i&&!s&&d(u,t),t.clear(),l.session}
var it=10
,Z=new r(()=>a(`GET /v1/channels`,{}))
;function at({one:e}){let{data:t,channel:n}=e.facts.value
,r=e.model.events.value.flatMap(e=>`envelope`in e&&e.envelope?.bcc||[])
;return s(U,{draft:e.written(`all`),channel:n,data:t,hidden:r,isSending:e.isSending.value})}
function U({draft:e,channel:t,to:n=``,isSending:r,data:i={},hidden:a=[]}){let[o,{bcc:u=[],typedCc:B=``,typedBcc:V=``}]=[e.cc(i),e.options]
,W=it-o.length-u.length
,H=[...j(n),...o,...u].map(e=>e.toLowerCase())
,g=e=>A(e)&&!H.includes(e.toLowerCase())
,_=i[`system.asked_by`]??``
,v=[_,...j(i[tt])]
,y=e=>a.some(t=>t.toLowerCase()===e.toLowerCase())
,b=R(j(i[Q]),j(i[te])).filter(e=>g(e)&&!v.includes(e))
,x=b.filter(e=>!y(e))
,S=t=>r||e.change({cc:t})
,P=t=>r||e.change({bcc:t})
,T={free:W,isSending:r}
,E=H.length>0
;w(()=>void(E&&!Z.data.peek()&&Z.load()),[E]);
let F=Z.data.value?.channels.find(e=>e.name!==t&&H.includes(e.account?.toLowerCase()??``))
;return s(G,{children:[s($,{name:`Cc`,label:J(`email.addCc`),chosen:o,suggested:x,typed:B,onType:t=>e.change({typedCc:t}),onChange:S,...T}),k.value[t]?.whole&&s($,{name:`Bcc`,label:K(`addBcc`),chosen:u,suggested:b.filter(y),typed:V,onType:t=>e.change({typedBcc:t}),onChange:P,...T}),g(_)&&s(`p`,{class:`caution`,role:`status`,children:[K(`missing`,{address:l(_)}),` `,s(c,{small:!0,disabled:W<1,onClick:()=>y(_)?P([...u,_]):S([...o,_]),children:K(y(_)?`addHidden`:`add`)})]}),F&&s(`p`,{class:`caution`,role:`status`,children:K(`ours`,{address:l(F.account??``),title:l(F.title)})})]})}
function $({name:e,label:t,chosen:n,suggested:r=[],free:i,typed:a,isSending:o,onType:l,onChange:u}){let B=P(null)
,V=e=>{let t=R(n,j(e))
;return t.length<=n.length+i&&t.every(A)?t:null}
;y(()=>B.current?.setCustomValidity(a&&!V(a)?J(`email.badCc`):``));
let G=({value:e})=>{let t=e&&!o&&V(e)
;t&&t.length>n.length&&u(t),t&&l(void 0)
}
;return s(`fieldset`,{class:`email-cc`,"aria-label":e,children:[e,`:`,n.map(e=>s(`span`,{class:`chip`,children:[s(`bdi`,{class:`cut`,children:e}),s(c,{bare:!0,small:!0,icon:F,iconLabel:J(`email.remove`,{address:e}),onClick:()=>u(n.filter(t=>t!==e))})]},e)),r.slice(0,Math.max(i,0)).map(e=>s(c,{bare:!0,small:!0,icon:W,onClick:()=>u([...n,e]),children:s(`span`,{class:`cut`,children:J(`email.add`,{address:e})})},e)),s(`input`,{ref:B,value:a,readOnly:o,inputMode:`email`,autocomplete:`off`,"aria-label":t,placeholder:t,onInput:({currentTarget:e})=>l(e.value||void 0),onBlur:({currentTarget:e})=>G(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),G(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
export{X as a,rt as i,at as n,K as o,nt as r,U as t};