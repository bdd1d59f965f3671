import{En as e,Ir as t,Jn as n,Nr as r,Tt as i,ci as a,ei as o,gr as s,ni as c,pt as l,qr as u,qt as d,ri as f,si as p}from"./shared.js";import{E as m,M as h,v as g,w as _}from"./talk.js";import{J as v,Y as y,_ as b,b as x,c as S,d as C,f as w,g as T,h as E,l as D,m as O,p as k,u as A,v as j,x as M}from"./channels.js";var N=2
;function P(e){let[t=0,n=0,r=0,i=1]=e.match(/[\d.]+/g)?.map(Number)??[]
,[a=0,o=0,s=0]=[t,n,r].map(e=>(e/255)**2.2)
;return i<.5?void 0:.2126*a+.7152*o+.0722*s+.05}
function F(e){let t=new Map
,n=[]
;for(let r
 of[e,...e.querySelectorAll(`*`)]){let e=getComputedStyle(r)
,i=P(e.backgroundColor)??t.get(r.parentElement)??1.05
;t.set(r,i);
let a=(P(e.color)??i)/i
,o=Math.max(a,1/a)<N
;(o||n.length)&&n.push([r,o?i<.23?`#fff`:`#000`:e.color])
}for(let[e,t]
of n)e.style.setProperty(`color`,t,`important`)
}
var I={before:24,after:12}
,L=/<[^ <>]+>|\(https?:[^ )]*\)|\[(image|cid|mailto|removed)[^\]]*\]|\[crossed out:|^[> ]*\d+\. |^--.*-- *$/gm
,R=/[\p{L}\p{N}]/gu
,z=/[\p{L}\p{N}\p{Extended_Pictographic}]/u
,B=e=>e.match(R)?.join(``)??``
,V=e=>[e.replace(L,``),e].map(B)
;function H(e,t,n){let r=[]
;for(let i
 of V(t))for(let t
 of V(n).filter(Boolean)){let n=i.slice(-I.before)
,a=n+t.slice(0,I.after)
;for(let t=e.indexOf(a)
;t>=0&&n;t=e.indexOf(a,t+1))r.push({at:t+n.length,distance:Math.abs(t+n.length-i.length)})
}return r.sort((e,t)=>e.distance-t.distance)[0]?.at}
var U=e=>!z.test(e.textContent??``)&&e.nodeName!==`IMG`&&!e.querySelector?.(`img`)
;function W(e,t){for(let n=e[t]
;n;n=e[t]){if(n.nodeName===`#text`&&/[^\s_=*-]/.test(n.textContent??``)||!U(n))return W(n,t);n.remove()
}}
function G(e,[t,n,r]){let i=e.ownerDocument.createTreeWalker(e,NodeFilter.SHOW_TEXT)
,a=[]
,o=``
;for(let e=i.nextNode()
;e;e=i.nextNode())for(let{0:t,index:n}
of(e.textContent??``).matchAll(R))for(o+=t;a.length<o.length;)a.push([e,n]);
let s=a[H(o,t,n+r)??-1]
,c=a[H(o,t+n,r)??-1]
,l=e.ownerDocument.createRange()
;return c&&(l.selectNodeContents(e),l.setStart(c[0],(c[0].textContent??``).slice(0,c[1]).replace(/[\s_=*[-]{1,80}$/,``).length),l.deleteContents(),W(e,`lastChild`)),s&&s[1]<(s[0].textContent??``).length&&(l.selectNodeContents(e),l.setEnd(s[0],(s[0].textContent??``).slice(0,s[1]).replace(/\S{1,4}$/,``).length),l.deleteContents(),W(e,`firstChild`)),!!(s??c)}
var K=2e4
,q=.6
,J=`[color], [bgcolor], [style*="color"], [style*="background"], img[src]`
,Y=`link, meta, base, iframe, object, embed, form`
,X=`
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
;function Z(e){let t=o(()=>new Map,[e])
;p(()=>()=>{for(let e
 of t.values())e.then(e=>e&&URL.revokeObjectURL(e))
},[t]);
let n=async t=>{let n=await e.files?.link(t)
,r=n?.shown?await fetch(n.url):void 0
;return r?.ok?URL.createObjectURL(await r.blob()):void 0}
;return e=>{let r=t.get(e)??n(e).catch(()=>void 0)
;return t.set(e,r),r}}
function Q(e){let t=[`width`,`height`].some(t=>/^[01](px)?$/.test(e.getAttribute(t)??``))
,n=Object.assign(e.ownerDocument.createElement(`span`),{className:`missing`})
;n.textContent=e.alt.trim()||v(`card.picture`),e.replaceWith(...t?[]:[n])
}
function $(e,{body:t,documentElement:n}){t.style.zoom=``,t.style.zoom=`${Math.max(q,Math.min(1,n.clientWidth/n.scrollWidth||1))}`;
let r=n.scrollWidth>n.clientWidth?e.clientHeight-n.clientHeight:0
,i=Math.ceil(n.getBoundingClientRect().height)+r
;n.style.overflowY=i>K?`auto`:`hidden`,e.style.height=`${Math.min(i,K)}px`
}
function ee({html:t,model:n,folded:r,showsRemote:i,shown:a}){let o=f(null)
,c=u(null)
,l=Z(n)
,{value:d}=n.events
,m=new Set(d.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,h=d.flatMap(e=>e.type===`notice`&&e.kind===`file`&&!m.has(e.seq)?[e]:[])
,g=new URL(i?`email-frame-with-pictures`:`email-frame`,s).href
;return p(()=>{let{current:e}=o
,{value:n}=c
;if(!e||n?.URL!==g)return;let{content:s}=Object.assign(n.createElement(`template`),{innerHTML:t})
;for(let e
 of s.querySelectorAll(Y))e.remove();
let u={isFolded:!!r&&G(s,r),hasRemotePictures:!1,files:[]}
;for(let e
 of s.querySelectorAll(`a`))Object.assign(e,{target:`_blank`,title:e.href});
for(let e
 of s.querySelectorAll(`div[bgcolor]`))e.style.backgroundColor||=e.getAttribute(`bgcolor`)??``;
n.documentElement.className=s.querySelector(J)?`paper`:``;
for(let e
 of s.querySelectorAll(`img`)){let[,t,n]=/^(?:cid:(\w{64})|https?:(.+))$/is.exec(e.getAttribute(`src`)?.trim()??``)??[]
,r=t?h.findLast(({file:e,mime:n})=>e.includes(t)&&/^image\/(png|jpeg|gif|webp)$/.test(n)):void 0
;e.removeAttribute(`src`),u.hasRemotePictures||=!!n,n&&i?Object.assign(e,{referrerPolicy:`no-referrer`,src:`https:${n}`}):r?l(r.seq).then(t=>t?e.setAttribute(`src`,t):Q(e)):Q(e),r&&u.files.push(r.seq)
}n.head.replaceChildren(Object.assign(n.createElement(`meta`),{httpEquiv:`x-dns-prefetch-control`,content:`off`}),Object.assign(n.createElement(`style`),{textContent:X})),n.body.dir=`auto`,n.body.replaceChildren(s),n.documentElement.className&&F(n.body),$(e,n),a.value=u;
let d=0
,f=new ResizeObserver(()=>{cancelAnimationFrame(d),d=requestAnimationFrame(()=>$(e,n))
})
;return f.observe(e),f.observe(n.documentElement),()=>{cancelAnimationFrame(d),f.disconnect()
}},[c.value,t,r?.join(`\0`),h.map(({seq:e})=>e).join()]),p(()=>()=>{a.value=null
},[]),e(`iframe`,{ref:o,class:`email-frame`,title:v(`card.frame`),src:g,sandbox:`allow-same-origin allow-popups allow-popups-to-escape-sandbox`,referrerpolicy:`no-referrer`,onLoad:({currentTarget:e})=>c.value=e.contentDocument},g)}
function te(e){let t=e.flatMap(({event:e})=>e.type===`message`?[e]:[])
;if(!t.some(w))return;let n=t.findIndex(e=>m(e)!==``)
,[r,i]=[t.map(({text:e,new_text:t},r)=>r<n?e:[...e].slice(0,r===n?t?.start??0:0).join(``)).join(``),t.map(m).join(``)]
;return[r,i,t.map(({text:e})=>e).join(``).slice(r.length+i.length)]}
function ne(e,{seq:t},r){let i={path:{session:e.session,seq:t},query:{through:e.files?.through??``}}
,{data:a,problem:o}=l(async()=>r?n(`GET /v1/sessions/{session}/messages/{seq}/html`,i):null,`${e.session} ${t} ${r}`)
;return{html:r?a.value?.html:void 0,hasFailed:r&&!!o.value}}
var re=e=>e&&`card.why.${e}`in y&&v(`card.why.${e}`)
;function ie({parts:n,...r}){let{model:o}=r
,[{event:s}]=n
,{prefersText:l=!1}=c(D)
,d=u(!1)
,f=u(null)
,p=u(!1)
,m=u(null)
,_=E(s)
,y=f.value??l
,{html:x,hasFailed:w}=ne(o,s,_?.html===!0)
,{amendments:T,deliveries:O}=M(o).value
,N=te(n)
,P=x!==void 0&&!y?m.value:null
,F=o.party(s.by)?.role??(s.by_staff||s.by_integration?`agent`:`flow`)
,I=j(s,o)
,L=s.type===`note`?/^Automatic reply: /m.test(s.text):F===`flow`||F===`bot`
,R=O.get(s.seq)?.status
,z=n.map(e=>e.event)
,B=!I&&R!==`skipped`&&b(z,o.events.value)
,V=n.filter(({kind:e})=>e===`message`)
,H=n.filter(e=>e.kind!==`message`&&!P?.files.includes(T.get(e.event.seq)?.file?.seq??0))
,U=(t,n={})=>e(S,{...r,row:t,card:{isUnfolded:d,...n}},t.key)
,W=({event:t})=>t.type===`note`&&e(`div`,{class:`message`,"data-seq":t.seq,children:e(g,{text:t.text.replace(k,``)})})
,G=e(a,{children:[x!==void 0&&!y&&e(`div`,{class:`email-html`,"data-seq":P?s.seq:void 0,children:e(ee,{html:x,model:o,folded:d.value?void 0:N,showsRemote:p.value,shown:m})}),e(`div`,{class:P?`email-text replaced`:`email-text`,children:[V.map(e=>U(e,{isReplaced:!!P,body:W(e)})),_?.signature&&e(`div`,{class:`message signature`,children:e(h,{text:_.signature,markdown:!0})})]}),H.length>0&&e(`div`,{class:`email-files`,children:H.map(e=>U(e))}),e(`div`,{class:`entry-notes`,children:[N&&(P?.isFolded!==!1||d.value)&&e(C,{isUnfolded:d}),x!==void 0&&e(i,{bare:!0,small:!0,onClick:()=>f.value=!y,children:v(y?`card.formatted`:`card.text`)}),P?.hasRemotePictures&&!p.value&&e(i,{bare:!0,small:!0,title:v(`card.picturesHint`),onClick:()=>p.value=!0,children:v(`card.pictures`)}),(w||_?.html_omitted)&&e(`span`,{children:re(_?.html_omitted)||v(`card.why.unavailable`)}),e(A,{model:o,seq:s.seq})]}),B&&e(`p`,{class:`caution`,role:R===`sending`?`alert`:void 0,children:v(`card.${B}`)})]})
,K=s.audience===`all`?I?`received`:`sent`:`internal`
,q=e(ae,{event:s,model:o})
;return L&&R!==`failed`&&R!==`retrying`&&!l?e(`details`,{class:`email-card automatic ${K}`,children:[e(`summary`,{children:[e(`b`,{children:v(R===`skipped`?`card.automaticSkipped`:`card.automatic`)}),e(`bdi`,{class:`cut`,children:`text`in s?s.text.replace(k,``).slice(0,200):``}),e(`time`,{dateTime:s.at,children:t(s.at)})]}),q,G]}):e(`article`,{class:`email-card ${K}`,"data-status":R,children:[q,G]})}
function ae({event:n,model:i}){let{from:a,from_name:o,subject:s,...c}=T(n,i)
,l=_(n)
,u=n.audience!==`all`
,f=n.type===`note`&&k.exec(n.text)?.[2]
,p=u?o:x(n,i)
,m=s!==O(i)[`customer.subject`]||!M(i).peek().isEmail
;return e(`div`,{class:`email-head`,children:[e(`p`,{children:[p&&e(`b`,{children:p}),` `,a&&!p.includes(a)&&e(`bdi`,{children:a})]}),e(`time`,{dateTime:l,title:r(l),children:t(l)}),e(`p`,{class:`recipients`,children:[!M(i).peek().channel&&e(`span`,{children:v(`email.by`)}),[`to`,`cc`,`bcc`].map(t=>c[t].length>0&&e(`span`,{children:[v(`card.${t}`),`: `,e(`bdi`,{children:c[t].join(`, `)}),` `]},t))]}),u&&e(`p`,{class:`only-staff`,children:[e(d,{size:`small`}),` `,v(`card.internal`),` `,f&&v(`email.unverified`)]}),s&&m&&e(`p`,{class:`subject`,dir:`auto`,children:s})]})}
export{ie as Card};