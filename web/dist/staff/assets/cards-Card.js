import{En as e,Ir as t,Tt as n,Xr as r,Zn as i,ai as a,di as o,oi as s,pt as c,qt as l,ri as u,ui as d,yr as f,zr as p}from"./shared.js";import{A as m,_ as h,w as g}from"./talk.js";import{J as _,Y as v,_ as y,b,c as x,d as S,f as C,g as w,h as T,l as E,m as D,p as O,u as k,v as A,x as j}from"./channels.js";var M={before:24,after:12}
,N=/<[^ <>]+>|\(https?:[^ )]*\)|\[(image|cid|mailto|removed)[^\]]*\]|\[crossed out:|^[> ]*\d+\. |^--.*-- *$/gm
,P=/[\p{L}\p{N}]/gu
,F=/[\p{L}\p{N}\p{Extended_Pictographic}]/u
,I=e=>e.match(P)?.join(``)??``
,L=e=>[e.replace(N,``),e].map(I)
;function R(e,t,n){let r=[]
;for(let i
 of L(t))for(let t
 of L(n).filter(Boolean)){let n=i.slice(-M.before)
,a=n+t.slice(0,M.after)
;for(let t=e.indexOf(a)
;t>=0&&n;t=e.indexOf(a,t+1))r.push({at:t+n.length,distance:Math.abs(t+n.length-i.length)})
}return r.sort((e,t)=>e.distance-t.distance)[0]?.at}
var z=e=>!F.test(e.textContent??``)&&e.nodeName!==`IMG`&&!e.querySelector?.(`img`)
;function B(e,t){for(let n=e[t]
;n;n=e[t]){if(n.nodeName===`#text`&&/[^\s_=*-]/.test(n.textContent??``)||!z(n))return B(n,t);n.remove()
}}
function V(e,[t,n,r]){let i=e.ownerDocument.createTreeWalker(e,NodeFilter.SHOW_TEXT)
,a=[]
,o=``
;for(let e=i.nextNode()
;e;e=i.nextNode())for(let{0:t,index:n}
of(e.textContent??``).matchAll(P))for(o+=t;a.length<o.length;)a.push([e,n]);
let s=a[R(o,t,n+r)??-1]
,c=a[R(o,t+n,r)??-1]
,l=e.ownerDocument.createRange()
;return c&&(l.selectNodeContents(e),l.setStart(c[0],(c[0].textContent??``).slice(0,c[1]).replace(/[\s_=*[-]{1,80}$/,``).length),l.deleteContents(),B(e,`lastChild`)),s&&s[1]<(s[0].textContent??``).length&&(l.selectNodeContents(e),l.setEnd(s[0],(s[0].textContent??``).slice(0,s[1]).replace(/\S{1,4}$/,``).length),l.deleteContents(),B(e,`firstChild`)),!!(s??c)}
var H=2e4
,U=.6
,W=`[color], [bgcolor], [style*="color"], [style*="background"], img[src]`
,G=`link, meta, base, iframe, object, embed, form`
,K=`
  html { color-scheme: light dark; color: light-dark(#132023, #e4eced); font: 14px/1.45 system-ui, sans-serif; }
  html.paper { color-scheme: only light; background: #fff; }
  body { display: flow-root; margin: 0; padding: 10px 14px; overflow-wrap: break-word; }
  body > :first-child { margin-top: 0; }
  body > :last-child { margin-bottom: 0; }
  p[class^="Mso"] { margin: 0; }
  pre { white-space: pre-wrap; }
  img { max-width: 100% !important; height: auto; }
  blockquote:not([style]) { margin: 4px 0; padding-inline-start: 10px; border-inline-start: 2px solid #76878a; }
  .missing { display: inline-block; padding: 1px 6px; border: 1px dashed #76878a; border-radius: 4px;
    font: 12px/1.45 system-ui, sans-serif; }`
;function q(e){let t=u(()=>new Map,[e])
;d(()=>()=>{for(let e
 of t.values())e.then(e=>e&&URL.revokeObjectURL(e))
},[t]);
let n=async t=>{let n=await e.files?.link(t)
,r=n?.shown?await fetch(n.url):void 0
;return r?.ok?URL.createObjectURL(await r.blob()):void 0}
;return e=>{let r=t.get(e)??n(e).catch(()=>void 0)
;return t.set(e,r),r}}
function J(e){let t=[`width`,`height`].some(t=>/^[01](px)?$/.test(e.getAttribute(t)??``))
,n=Object.assign(e.ownerDocument.createElement(`span`),{className:`missing`})
;n.textContent=e.alt.trim()||_(`card.picture`),e.replaceWith(...t?[]:[n])
}
function Y(e,{body:t,documentElement:n}){t.style.zoom=``,t.style.zoom=`${Math.max(U,Math.min(1,n.clientWidth/n.scrollWidth||1))}`;
let r=n.scrollWidth>n.clientWidth?e.clientHeight-n.clientHeight:0
,i=Math.ceil(n.getBoundingClientRect().height)+r
;n.style.overflowY=i>H?`auto`:`hidden`,e.style.height=`${Math.min(i,H)}px`
}
function X({html:t,model:n,folded:i,showsRemote:a,shown:o}){let c=s(null)
,l=r(null)
,u=q(n)
,{value:p}=n.events
,m=new Set(p.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,h=p.flatMap(e=>e.type===`notice`&&e.kind===`file`&&!m.has(e.seq)?[e]:[])
,g=new URL(a?`email-frame-with-pictures`:`email-frame`,f).href
;return d(()=>{let{current:e}=c
,{value:n}=l
;if(!e||n?.URL!==g)return;let{content:r}=Object.assign(n.createElement(`template`),{innerHTML:t})
;for(let e
 of r.querySelectorAll(G))e.remove();
let s={isFolded:!!i&&V(r,i),hasRemotePictures:!1,files:[]}
;for(let e
 of r.querySelectorAll(`a`))Object.assign(e,{target:`_blank`,title:e.href});
for(let e
 of r.querySelectorAll(`div[bgcolor]`))e.style.backgroundColor||=e.getAttribute(`bgcolor`)??``;
n.documentElement.className=r.querySelector(W)?`paper`:``;
for(let e
 of r.querySelectorAll(`img`)){let[,t,n]=/^(?:cid:(\w{64})|https?:(.+))$/is.exec(e.getAttribute(`src`)?.trim()??``)??[]
,r=t?h.findLast(({file:e,mime:n})=>e.includes(t)&&/^image\/(png|jpeg|gif|webp)$/.test(n)):void 0
;e.removeAttribute(`src`),s.hasRemotePictures||=!!n,n&&a?Object.assign(e,{referrerPolicy:`no-referrer`,src:`https:${n}`}):r?u(r.seq).then(t=>t?e.setAttribute(`src`,t):J(e)):J(e),r&&s.files.push(r.seq)
}n.head.replaceChildren(Object.assign(n.createElement(`meta`),{httpEquiv:`x-dns-prefetch-control`,content:`off`}),Object.assign(n.createElement(`style`),{textContent:K})),n.body.dir=`auto`,n.body.replaceChildren(r),Y(e,n),o.value=s;
let d=0
,f=new ResizeObserver(()=>{cancelAnimationFrame(d),d=requestAnimationFrame(()=>Y(e,n))
})
;return f.observe(e),f.observe(n.documentElement),()=>{cancelAnimationFrame(d),f.disconnect()
}},[l.value,t,i?.join(`\0`),h.map(({seq:e})=>e).join()]),d(()=>()=>{o.value=null
},[]),e(`iframe`,{ref:c,class:`email-frame`,title:_(`card.frame`),src:g,sandbox:`allow-same-origin allow-popups allow-popups-to-escape-sandbox`,referrerpolicy:`no-referrer`,onLoad:({currentTarget:e})=>l.value=e.contentDocument},g)}
function Z(e){let t=e.flatMap(({event:e})=>e.type===`message`?[e]:[])
;if(!t.some(C))return;let n=t.findIndex(e=>g(e)!==``)
,[r,i]=[t.map(({text:e,new_text:t},r)=>r<n?e:[...e].slice(0,r===n?t?.start??0:0).join(``)).join(``),t.map(g).join(``)]
;return[r,i,t.map(({text:e})=>e).join(``).slice(r.length+i.length)]}
function Q(e,{seq:t},n){let r={path:{session:e.session,seq:t},query:{through:e.files?.through??``}}
,{data:a,problem:o}=c(async()=>n?i(`GET /v1/sessions/{session}/messages/{seq}/html`,r):null,`${e.session} ${t} ${n}`)
;return{html:n?a.value?.html:void 0,hasFailed:n&&!!o.value}}
var $=e=>e&&`card.why.${e}`in v&&_(`card.why.${e}`)
;function ee({parts:t,...i}){let{model:s}=i
,[{event:c}]=t
,{prefersText:l=!1}=a(E)
,u=r(!1)
,d=r(null)
,f=r(!1)
,g=r(null)
,v=T(c)
,b=d.value??l
,{html:C,hasFailed:w}=Q(s,c,v?.html===!0)
,{amendments:D,deliveries:M}=j(s).value
,N=Z(t)
,P=C!==void 0&&!b?g.value:null
,F=s.party(c.by)?.role??(c.by_staff||c.by_integration?`agent`:`flow`)
,I=A(c,s)
,L=c.type===`note`?/^Automatic reply: /m.test(c.text):F===`flow`||F===`bot`
,R=M.get(c.seq)?.status
,z=t.map(e=>e.event)
,B=!I&&R!==`skipped`&&y(z,s.events.value)
,V=t.filter(({kind:e})=>e===`message`)
,H=t.filter(e=>e.kind!==`message`&&!P?.files.includes(D.get(e.event.seq)?.file?.seq??0))
,U=(t,n={})=>e(x,{...i,row:t,card:{isUnfolded:u,...n}},t.key)
,W=({event:t})=>t.type===`note`&&e(`div`,{class:`message`,"data-seq":t.seq,children:e(h,{text:t.text.replace(O,``)})})
,G=e(o,{children:[C!==void 0&&!b&&e(`div`,{class:`email-html`,"data-seq":P?c.seq:void 0,children:e(X,{html:C,model:s,folded:u.value?void 0:N,showsRemote:f.value,shown:g})}),e(`div`,{class:P?`email-text replaced`:`email-text`,children:[V.map(e=>U(e,{isReplaced:!!P,body:W(e)})),v?.signature&&e(`div`,{class:`message signature`,children:e(m,{text:v.signature,markdown:!0})})]}),H.length>0&&e(`div`,{class:`email-files`,children:H.map(e=>U(e))}),e(`div`,{class:`entry-notes`,children:[N&&(P?.isFolded!==!1||u.value)&&e(S,{isUnfolded:u}),C!==void 0&&e(n,{bare:!0,small:!0,onClick:()=>d.value=!b,children:_(b?`card.formatted`:`card.text`)}),P?.hasRemotePictures&&!f.value&&e(n,{bare:!0,small:!0,title:_(`card.picturesHint`),onClick:()=>f.value=!0,children:_(`card.pictures`)}),(w||v?.html_omitted)&&e(`span`,{children:$(v?.html_omitted)||_(`card.why.unavailable`)}),e(k,{model:s,seq:c.seq})]}),B&&e(`p`,{class:`caution`,role:R===`sending`?`alert`:void 0,children:_(`card.${B}`)})]})
,K=c.audience===`all`?I?`received`:`sent`:`internal`
,q=e(te,{event:c,model:s})
;return L&&R!==`failed`&&R!==`retrying`&&!l?e(`details`,{class:`email-card automatic ${K}`,children:[e(`summary`,{children:[e(`b`,{children:_(R===`skipped`?`card.automaticSkipped`:`card.automatic`)}),e(`bdi`,{class:`cut`,children:`text`in c?c.text.replace(O,``).slice(0,200):``}),e(`time`,{dateTime:c.at,children:p(c.at)})]}),q,G]}):e(`article`,{class:`email-card ${K}`,"data-status":R,children:[q,G]})}
function te({event:n,model:r}){let{from:i,from_name:a,subject:o,...s}=w(n,r)
,c=n.audience!==`all`
,u=n.type===`note`&&O.exec(n.text)?.[2]
,d=c?a:b(n,r)
,f=o!==D(r)[`customer.subject`]||!j(r).peek().isEmail
;return e(`div`,{class:`email-head`,children:[e(`p`,{children:[d&&e(`b`,{children:d}),` `,i&&!d.includes(i)&&e(`bdi`,{children:i})]}),e(`time`,{dateTime:n.at,title:t(n.at),children:p(n.at)}),e(`p`,{class:`recipients`,children:[!j(r).peek().channel&&e(`span`,{children:_(`email.by`)}),[`to`,`cc`,`bcc`].map(t=>s[t].length>0&&e(`span`,{children:[_(`card.${t}`),`: `,e(`bdi`,{children:s[t].join(`, `)}),` `]},t))]}),c&&e(`p`,{class:`only-staff`,children:[e(l,{size:`small`}),` `,_(`card.internal`),` `,u&&_(`email.unverified`)]}),o&&f&&e(`p`,{class:`subject`,dir:`auto`,children:o})]})}
export{ee as Card};