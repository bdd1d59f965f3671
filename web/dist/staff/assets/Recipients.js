const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./rich-editor.js`,`./defineProperty.js`,`./classPrivateFieldGet2.js`]))=>i.map(i=>d[i])
;import{$r as e,Dr as t,En as n,Et as r,Hr as i,Jn as a,Nn as o,Qr as s,Tt as c,Ur as l,Vr as u,Wt as d,ai as f,ci as p,cn as m,dr as h,er as g,ft as _,hr as v,ii as y,pn as b,pt as x,qr as S,ri as C,si as w,ut as T,vt as E,zt as D}from"./shared.js";import{J as O,K as k,Q as ee,Z as A,it as j,nt as M,tt as te}from"./channels.js";import{C as ne,I as re,L as ie,M as ae,S as oe}from"./talk.js";import{K as se,L as ce,S as le,T as N,b as P,d as F,f as I,g as L,h as R,m as z,p as B,v as V,w as H,x as U,y as W}from"./work.js";var G=i({strong:`Bold`,em:`Italic`,link:`Link`,bullets:`Bulleted list`,numbers:`Numbered list`,tools:`Formatting and attachments`,address:`Link address`,apply:`Apply`,badLink:`Enter a web or email address.`,empty:`Write a message or attach a file.`,quote:`Quote`,signature:`Signature`,editSignature:`Edit your signature`,ownSignature:`Your signature, for all your emails`,saveSignature:`Save`,defaultSignature:`Use the mailbox's`,discard:`Discard the draft`,addBcc:`Add a hidden recipient`,missing:`{address} wrote the latest email and will not get this reply.`,add:`Add`,addHidden:`Add as Bcc`,ours:`{address} is our mailbox {title}, which gets a conversation of its own. To hand over a conversation, assign or transfer it instead.`},{de:()=>u(()=>import(`./email-de.js`),[],import.meta.url)})
,K=({draft:e,name:t})=>n(`label`,{children:[n(`input`,{type:`checkbox`,checked:e.options[t]!==!1,onChange:({currentTarget:n})=>e.change({[t]:n.checked})}),G(t)]})
;function ue({draft:e,signature:t}){let i=S(null)
,{busy:o,error:s,run:l}=_()
,u=e=>l(async()=>{await a(`PUT /v1/agents/me/signature`,{body:{signature:e}}),await Promise.all(Object.keys(U.value).map(W)),i.value=null
})
;return n(p,{children:[t&&n(K,{draft:e,name:`signature`}),n(c,{bare:!0,small:!0,icon:d,iconLabel:t?G(`editSignature`):void 0,"aria-expanded":i.value!==null,onClick:()=>i.value=i.value===null?t:null,children:!t&&G(`signature`)}),i.value!==null&&n(`div`,{class:`email-signature`,children:[n(r,{label:G(`ownSignature`),lines:3,value:i.value,onInput:({currentTarget:e})=>i.value=e.value}),n(E,{text:s.value}),n(`div`,{class:`row`,children:[n(c,{small:!0,disabled:o.value,onClick:()=>u(i.value),children:G(`saveSignature`)}),n(c,{bare:!0,small:!0,disabled:o.value,onClick:()=>u(null),children:G(`defaultSignature`)})]})]})]})}
var de={quick_replies:null,list:null,time:null,files:[]}
,et=[[`strong`,`M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10H9a2.5 2.5 0 0 0 0-5`],[`em`,`M7 3h5M4 13h5M9.5 3l-3 10`],[`link`,`M6.5 5h-2a3 3 0 0 0 0 6h2M9.5 5h2a3 3 0 0 1 0 6h-2M5.5 8h5`],[`bullets`,`M6 4h8M6 8h8M6 12h8M2.5 4h0M2.5 8h0M2.5 12h0`],[`numbers`,`M7.5 4.5H14M7.5 11.5H14M2.3 3l1.2-.7v4.2M2 10c1-1.2 3-.3 2 1.2L2.2 13.5h2.3`]]
,q=e(null)
,J=()=>u(async()=>{let{Editor:e}=await import(`./rich-editor.js`)
;return{Editor:e}},__vite__mapDeps([0,1,2]),import.meta.url).then(({Editor:e})=>q.value=e,()=>q.value=`failed`)
;s(()=>void(o.value?.channels.some(({kind:e})=>e===`email`)&&!q.peek()&&J()));
async function tt({files:e},t,n){let[r,i]=[e.find(e=>e.id===t),new FileReader]
;n.alt=r?.name??``,i.onload=()=>n.src=String(i.result);
let a=r&&await h(r)
;a&&i.readAsDataURL(a)
}
function nt(e){let{draft:t,id:n,label:r,hint:i,list:a,isSending:o}=e
,[s,c,l]=[C(null),C(e),C(null)]
;c.current=e;
let u=S(0)
,{value:d}=q
;return y(()=>{if(d||J(),typeof d!=`function`||!s.current)return;let n=new d(s.current.appendChild(document.createElement(`div`)),t.text.peek(),{files:()=>t.files,onChange(e,n){t.text.value=e,u.value=u.peek()+1,n&&c.current.onInput?.(e)
},onKey:e=>c.current.onKey(e),loadPicture:(e,n)=>void tt(t,e,n)})
;l.current=n,t.text.value=n.markdown;
let r=t.text.subscribe(e=>e!==n.markdown&&n.show(e))
;return e.takesFocus?.()&&n.view.focus(),()=>{r(),n.view.destroy(),n.view.dom.remove()
}},[d,t.text]),y(()=>{let e={id:n,class:`text`,dir:`auto`,tabindex:`0`,role:`textbox`,"aria-multiline":`true`,"aria-label":r,...!t.text.value&&{"aria-placeholder":i},...o&&{"aria-readonly":`true`},...a&&{"aria-autocomplete":`list`,"aria-controls":a.id,"aria-activedescendant":a.row}}
;l.current?.view.setProps({attributes:e,editable:()=>!o})
}),u.value,t.text.value,{host:s,editor:l}}
function Y(e){let{draft:r,channel:i,model:a,isReply:o,isSending:s,onRemove:l}=e
,{host:u,editor:d}=nt(e)
,f=()=>d.current?.view.focus()
,m=S(!1)
;x(async()=>i&&W(i),i),y(()=>{let{text:e,content:t}=r
;t.value&&(e.value=k(e.value,JSON.parse(t.value),de)?.text??e.value),t.value=``
},[r.content.value]);
let{whole:h,signature:g=``}=U.value[i]??{}
,{files:_,deleted:v}=r
,C=_.map((e,t)=>({...e,at:t})).filter(({at:e})=>!v.includes(e))
,w=e=>{let t=C[e]
;!s&&t&&(r.removeFile(t.at),l?.(),f())
}
,T=(e,t)=>{if(s)return;let n=r.addFiles(e,({type:e})=>!!t&&!!h&&/^image\/(png|jpeg|gif|webp)$/.test(e))
;f();
for(let{id:e,isInline:t}
of n)t&&d.current?.insertPicture(e)
}
,D=()=>m.value=!m.value
;return n(p,{children:[n(`div`,{ref:u,class:`email-text-box`}),n(E,{text:q.value===`failed`?t(`part.failed`):``}),h&&g&&r.text.value&&r.options.signature!==!1&&n(`div`,{class:`email-signed`,children:n(ae,{text:g,markdown:!0})}),n(oe,{files:C,onRemove:w}),m.value&&n(rt,{href:d.current?.link??``,onDone:e=>{m.value=!1,e===null?f():d.current?.setLink(e)
}}),n(`fieldset`,{class:`row email-tools`,"aria-label":G(`tools`),disabled:s,children:[et.map(([e,t])=>n(c,{bare:!0,small:!0,iconLabel:G(e),"aria-pressed":e===`link`?m.value||!!d.current?.link:!!d.current?.has(e),onClick:()=>e===`link`?D():d.current?.toggle(e),children:n(`svg`,{class:`icon`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:n(`path`,{d:t})})},e)),n(ne,{model:a,onFiles:T,low:!0}),n(c,{bare:!0,small:!0,icon:b,iconLabel:se(`responses.open`),onClick:()=>{R(r.text.value)===null&&(r.text.value+=r.text.value?`
/`:`/`),f()
}}),n(`span`,{class:`grow`}),h&&o&&n(K,{draft:r,name:`quote`}),h&&n(ue,{draft:r,signature:g})]})]})}
function rt({href:e,onDone:t}){let r=C(null)
,i=S(``)
;y(()=>{r.current?.focus(),r.current?.select()
},[]);
let a=()=>{let e=r.current?.value.trim()??``
,n=/^[a-z]+:(?!\d)/i.test(e)?``:j(e)?`mailto:`:`https://`
,a=e&&/^\S+\.\S+$/.test(e)?re(n+e):null
;e&&!a?i.value=G(`badLink`):t(a??``)
}
;return n(`div`,{class:`row email-link`,children:[n(`input`,{ref:r,class:`field grow`,dir:`ltr`,inputMode:`url`,"aria-label":G(`address`),placeholder:G(`address`),defaultValue:e,onKeyDown:e=>{e.isComposing||e.key!==`Enter`&&e.key!==`Escape`||(e.preventDefault(),e.key===`Enter`?a():t(null))
}}),n(c,{small:!0,onClick:a,children:G(`apply`)}),n(E,{text:i.value})]})}
function it({draft:e,label:t,channel:r,session:i=``,customer:a,takesFocus:o,isBusy:s,children:c}){let l=f()
,{text:u,file:d}=e
,{finder:p,list:m,onKey:h}=z(i,e,{isOn:!!r,channel:i?``:r})
,g=p.found.value
,_=e=>{!h(e)&&ie(e)&&e.altKey&&(e.preventDefault(),e.target.closest(`form`)?.requestSubmit())
}
;return n(`div`,{class:`labelled editor`,children:[n(`span`,{class:`label`,children:t}),n(`div`,{class:`composer`,children:[c,r?n(Y,{draft:e,channel:r,id:l,label:t,hint:ce()?``:O(`email.hint`),isReply:!!i,isSending:s,takesFocus:()=>!!o,list:m.activeId?{id:B,row:m.activeId}:void 0,onKey:_}):n(`textarea`,{"aria-label":t,dir:`auto`,rows:4,readOnly:s,required:!0,value:u.value,onInput:({currentTarget:e})=>u.value=e.value,onKeyDown:_}),r&&n(N,{file:d})]}),g&&n(I,{found:g,list:m,customer:a,channel:null})]})}
async function X(e,t,{route:n,session:r=``,channel:i,data:a,fields:o}){if(t.isEmpty&&!o.template&&!o.forward)throw G(`empty`);let s=await V(i)
,c=o.template?o:{text:t.text.value.trim(),...o}
,l=await(s?P(n,r,t,{...L(t,a),...o}):v(n,{token:g.peek()?.token,path:{session:r},header:t.header(c),body:c}))
,u=e.open(l.session,`own`)
;return i&&le(u,{after:0,parts:t.parts,scope:o.forward?t.scope:void 0}),i&&!s&&F(u,t),t.clear(),l.session}
var at=10
,Z=new T(()=>a(`GET /v1/channels`,{}))
;function ot({one:e}){let{data:t,channel:r}=e.facts.value
,i=e.model.events.value.flatMap(e=>`envelope`in e&&e.envelope?.bcc||[])
;return n(Q,{draft:e.written(`all`),channel:r,data:t,hidden:i,isSending:e.isSending.value})}
function Q({draft:e,channel:t,to:r=``,isSending:i,data:a={},hidden:o=[]}){let[s,{bcc:u=[],typedCc:d=``,typedBcc:f=``}]=[e.cc(a),e.options]
,m=at-s.length-u.length
,h=[...M(r),...s,...u].map(e=>e.toLowerCase())
,g=e=>j(e)&&!h.includes(e.toLowerCase())
,_=a[`system.asked_by`]??``
,v=[_,...M(a[te])]
,y=e=>o.some(t=>t.toLowerCase()===e.toLowerCase())
,b=H(M(a[ee]),M(a[A])).filter(e=>g(e)&&!v.includes(e))
,x=b.filter(e=>!y(e))
,S=t=>i||e.change({cc:t})
,C=t=>i||e.change({bcc:t})
,T={free:m,isSending:i}
,E=h.length>0
;w(()=>void(E&&!Z.data.peek()&&Z.load()),[E]);
let D=Z.data.value?.channels.find(e=>e.name!==t&&h.includes(e.account?.toLowerCase()??``))
;return n(p,{children:[n($,{name:`Cc`,label:O(`email.addCc`),chosen:s,suggested:x,typed:d,onType:t=>e.change({typedCc:t}),onChange:S,...T}),U.value[t]?.whole&&n($,{name:`Bcc`,label:G(`addBcc`),chosen:u,suggested:b.filter(y),typed:f,onType:t=>e.change({typedBcc:t}),onChange:C,...T}),g(_)&&n(`p`,{class:`caution`,role:`status`,children:[G(`missing`,{address:l(_)}),` `,n(c,{small:!0,disabled:m<1,onClick:()=>y(_)?C([...u,_]):S([...s,_]),children:G(y(_)?`addHidden`:`add`)})]}),D&&n(`p`,{class:`caution`,role:`status`,children:G(`ours`,{address:l(D.account??``),title:l(D.title)})})]})}
function $({name:e,label:t,chosen:r,suggested:i=[],free:a,typed:o,isSending:s,onType:l,onChange:u}){let d=C(null)
,f=e=>{let t=H(r,M(e))
;return t.length<=r.length+a&&t.every(j)?t:null}
;y(()=>d.current?.setCustomValidity(o&&!f(o)?O(`email.badCc`):``));
let p=({value:e})=>{let t=e&&!s&&f(e)
;t&&t.length>r.length&&u(t),t&&l(void 0)
}
;return n(`fieldset`,{class:`email-cc`,"aria-label":e,children:[e,`:`,r.map(e=>n(`span`,{class:`chip`,children:[n(`bdi`,{class:`cut`,children:e}),n(c,{bare:!0,small:!0,icon:D,iconLabel:O(`email.remove`,{address:e}),onClick:()=>u(r.filter(t=>t!==e))})]},e)),i.slice(0,Math.max(a,0)).map(e=>n(c,{bare:!0,small:!0,icon:m,onClick:()=>u([...r,e]),children:n(`span`,{class:`cut`,children:O(`email.add`,{address:e})})},e)),n(`input`,{ref:d,value:o,readOnly:s,inputMode:`email`,autocomplete:`off`,"aria-label":t,placeholder:t,onInput:({currentTarget:e})=>l(e.value||void 0),onBlur:({currentTarget:e})=>p(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),p(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
export{Y as a,X as i,ot as n,G as o,it as r,Q as t};