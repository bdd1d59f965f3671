import{En as $,Ir as t,Jn as n,Nr as r,Tt as i,ci as a,ei as o,gr as s,ni as S,pt as l,qr as k,qt as C,ri as j,si as O}from"./shared.js";import{E,M,v,w}from"./talk.js";import{J,Y,_,b,c,d,f,g,h,l as ee,m,p,u,v as A,x}from"./channels.js";var D=2
;function N(e){let[t=0,n=0,r=0,i=1]=e.match(/[\d.]+/g)?.map(Number)??[]
,[a=0,o=0,s=0]=[t,n,r].map(e=>(e/255)**2.2)
;return i<.5?void 0:.2126*a+.7152*o+.0722*s+.05}
var P={before:24,after:12}
,F=/<[^ <>]+>|\(https?:[^ )]*\)|\[(image|cid|mailto|removed)[^\]]*\]|\[crossed out:|^[> ]*\d+\. |^--.*-- *$/gm
,I=/[\p{L}\p{N}]/gu
,L=/[\p{L}\p{N}\p{Extended_Pictographic}]/u
,R=e=>e.match(I)?.join(``)??``
,z=e=>[e.replace(F,``),e].map(R)
;function B(e,t,n){let r=[]
;for(let i
 of z(t))for(let t
 of z(n).filter(Boolean)){let n=i.slice(-P.before)
,a=n+t.slice(0,P.after)
;for(let t=e.indexOf(a)
;t>=0&&n;t=e.indexOf(a,t+1))r.push({at:t+n.length,distance:Math.abs(t+n.length-i.length)})
}return r.sort((e,t)=>e.distance-t.distance)[0]?.at}
var V=e=>!L.test(e.textContent??``)&&e.nodeName!==`IMG`&&!e.querySelector?.(`img`)
;function H(e,t){for(let n=e[t]
;n;n=e[t]){if(n.nodeName===`#text`&&/[^\s_=*-]/.test(n.textContent??``)||!V(n))return H(n,t);n.remove()
}}
function U(e,[t,n,r]){let i=e.ownerDocument.createTreeWalker(e,NodeFilter.SHOW_TEXT)
,a=[]
,o=``
;for(let e=i.nextNode()
;e;e=i.nextNode())for(let{0:t,index:n}
of(e.textContent??``).matchAll(I))for(o+=t;a.length<o.length;)a.push([e,n]);
let s=a[B(o,t,n+r)??-1]
,S=a[B(o,t+n,r)??-1]
,l=e.ownerDocument.createRange()
;return S&&(l.selectNodeContents(e),l.setStart(S[0],(S[0].textContent??``).slice(0,S[1]).replace(/[\s_=*[-]{1,80}$/,``).length),l.deleteContents(),H(e,`lastChild`)),s&&s[1]<(s[0].textContent??``).length&&(l.selectNodeContents(e),l.setEnd(s[0],(s[0].textContent??``).slice(0,s[1]).replace(/\S{1,4}$/,``).length),l.deleteContents(),H(e,`firstChild`)),!!(s??S)}
var W=2e4
,G=.6
,K=`[color], [bgcolor], [style*="color"], [style*="background"], img[src]`
,q=`link, meta, base, iframe, object, embed, form`
,T=`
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
;function y(e){let t=[`width`,`height`].some(t=>/^[01](px)?$/.test(e.getAttribute(t)??``))
,n=Object.assign(e.ownerDocument.createElement(`span`),{className:`missing`})
;n.textContent=e.alt.trim()||J(`card.picture`),e.replaceWith(...t?[]:[n])
}
function X(e,{body:t,documentElement:n}){t.style.zoom=``,t.style.zoom=`${Math.max(G,Math.min(1,n.clientWidth/n.scrollWidth||1))}`;
let r=n.scrollWidth>n.clientWidth?e.clientHeight-n.clientHeight:0
,i=Math.ceil(n.getBoundingClientRect().height)+r
;n.style.overflowY=i>W?`auto`:`hidden`,e.style.height=`${Math.min(i,W)}px`
}
function Z({html:e,model:t,folded:n,showsRemote:r,shown:i}){let a=j(null)
,S=k(null)
,l=function(e){let t=o(()=>new Map,[e])
;O(()=>()=>{for(let e
 of t.values())e.then(e=>e&&URL.revokeObjectURL(e))
},[t]);
let n=async t=>{let n=await e.files?.link(t)
,r=n?.shown?await fetch(n.url):void 0
;return r?.ok?URL.createObjectURL(await r.blob()):void 0}
;return e=>{let r=t.get(e)??n(e).catch(()=>void 0)
;return t.set(e,r),r}}(t)
,{value:C}=t.events
,E=new Set(C.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,M=C.flatMap(e=>e.type===`notice`&&e.kind===`file`&&!E.has(e.seq)?[e]:[])
,v=new URL(r?`email-frame-with-pictures`:`email-frame`,s).href
;return O(()=>{let{current:t}=a
,{value:o}=S
;if(!t||o?.URL!==v)return;let{content:s}=Object.assign(o.createElement(`template`),{innerHTML:e})
;for(let e
 of s.querySelectorAll(q))e.remove();
let k={isFolded:!!n&&U(s,n),hasRemotePictures:!1,files:[]}
;for(let e
 of s.querySelectorAll(`a`))Object.assign(e,{target:`_blank`,title:e.href});
for(let e
 of s.querySelectorAll(`div[bgcolor]`))e.style.backgroundColor||=e.getAttribute(`bgcolor`)??``;
o.documentElement.className=s.querySelector(K)?`paper`:``;
for(let e
 of s.querySelectorAll(`img`)){let[,t,n]=/^(?:cid:(\w{64})|https?:(.+))$/is.exec(e.getAttribute(`src`)?.trim()??``)??[]
,i=t?M.findLast(({file:e,mime:n})=>e.includes(t)&&/^image\/(png|jpeg|gif|webp)$/.test(n)):void 0
;e.removeAttribute(`src`),k.hasRemotePictures||=!!n,n&&r?Object.assign(e,{referrerPolicy:`no-referrer`,src:`https:${n}`}):i?l(i.seq).then(t=>t?e.setAttribute(`src`,t):y(e)):y(e),i&&k.files.push(i.seq)
}o.head.replaceChildren(Object.assign(o.createElement(`meta`),{httpEquiv:`x-dns-prefetch-control`,content:`off`}),Object.assign(o.createElement(`style`),{textContent:T})),o.body.dir=`auto`,o.body.replaceChildren(s),o.documentElement.className&&function(e){let t=new Map
,n=[]
;for(let r
 of[e,...e.querySelectorAll(`*`)]){let e=getComputedStyle(r)
,i=N(e.backgroundColor)??t.get(r.parentElement)??1.05
;t.set(r,i);
let a=(N(e.color)??i)/i
,o=Math.max(a,1/a)<D
;(o||n.length)&&n.push([r,o?i<.23?`#fff`:`#000`:e.color])
}for(let[e,t]
of n)e.style.setProperty(`color`,t,`important`)
}(o.body),X(t,o),i.value=k;
let C=0
,j=new ResizeObserver(()=>{cancelAnimationFrame(C),C=requestAnimationFrame(()=>X(t,o))
})
;return j.observe(t),j.observe(o.documentElement),()=>{cancelAnimationFrame(C),j.disconnect()
}},[S.value,e,n?.join(`\0`),M.map(({seq:e})=>e).join()]),O(()=>()=>{i.value=null
},[]),$(`iframe`,{ref:a,class:`email-frame`,title:J(`card.frame`),src:v,sandbox:`allow-same-origin allow-popups allow-popups-to-escape-sandbox`,referrerpolicy:`no-referrer`,onLoad:({currentTarget:e})=>S.value=e.contentDocument},v)}
function Q(e,{seq:t},r){let i={path:{session:e.session,seq:t},query:{through:e.files?.through??``}}
,{data:a,problem:o}=l(async()=>r?n(`GET /v1/sessions/{session}/messages/{seq}/html`,i):null,`${e.session} ${t} ${r}`)
;return{html:r?a.value?.html:void 0,hasFailed:r&&!!o.value}}
var te=e=>e&&`card.why.${e}`in Y&&J(`card.why.${e}`)
;function e({parts:e,...n}){let{model:r}=n
,[{event:o}]=e
,{prefersText:s=!1}=S(ee)
,l=k(!1)
,C=k(null)
,j=k(!1)
,O=k(null)
,w=h(o)
,Y=C.value??s
,{html:b,hasFailed:g}=Q(r,o,w?.html===!0)
,{amendments:m,deliveries:D}=x(r).value
,N=(function(e){let t=e.flatMap(({event:e})=>e.type===`message`?[e]:[])
;if(!t.some(f))return;let n=t.findIndex(e=>E(e)!==``)
,[r,i]=[t.map(({text:e,new_text:t},r)=>r<n?e:[...e].slice(0,r===n?t?.start??0:0).join(``)).join(``),t.map(E).join(``)]
;return[r,i,t.map(({text:e})=>e).join(``).slice(r.length+i.length)]})(e)
,P=b!==void 0&&!Y?O.value:null
,F=r.party(o.by)?.role??(o.by_staff||o.by_integration?`agent`:`flow`)
,I=A(o,r)
,L=o.type===`note`?/^Automatic reply: /m.test(o.text):F===`flow`||F===`bot`
,R=D.get(o.seq)?.status
,z=e.map(e=>e.event)
,B=!I&&R!==`skipped`&&_(z,r.events.value)
,V=e.filter(({kind:e})=>e===`message`)
,H=e.filter(e=>e.kind!==`message`&&!P?.files.includes(m.get(e.event.seq)?.file?.seq??0))
,U=(e,t={})=>$(c,{...n,row:e,card:{isUnfolded:l,...t}},e.key)
,W=({event:e})=>e.type===`note`&&$(`div`,{class:`message`,"data-seq":e.seq,children:$(v,{text:e.text.replace(p,``)})})
,G=$(a,{children:[b!==void 0&&!Y&&$(`div`,{class:`email-html`,"data-seq":P?o.seq:void 0,children:$(Z,{html:b,model:r,folded:l.value?void 0:N,showsRemote:j.value,shown:O})}),$(`div`,{class:P?`email-text replaced`:`email-text`,children:[V.map(e=>U(e,{isReplaced:!!P,body:W(e)})),w?.signature&&$(`div`,{class:`message signature`,children:$(M,{text:w.signature,markdown:!0})})]}),H.length>0&&$(`div`,{class:`email-files`,children:H.map(e=>U(e))}),$(`div`,{class:`entry-notes`,children:[N&&(P?.isFolded!==!1||l.value)&&$(d,{isUnfolded:l}),b!==void 0&&$(i,{bare:!0,small:!0,onClick:()=>C.value=!Y,children:J(Y?`card.formatted`:`card.text`)}),P?.hasRemotePictures&&!j.value&&$(i,{bare:!0,small:!0,title:J(`card.picturesHint`),onClick:()=>j.value=!0,children:J(`card.pictures`)}),(g||w?.html_omitted)&&$(`span`,{children:te(w?.html_omitted)||J(`card.why.unavailable`)}),$(u,{model:r,seq:o.seq})]}),B&&$(`p`,{class:`caution`,role:R===`sending`?`alert`:void 0,children:J(`card.${B}`)})]})
,K=o.audience===`all`?I?`received`:`sent`:`internal`
,q=$(ne,{event:o,model:r})
;return L&&R!==`failed`&&R!==`retrying`&&!s?$(`details`,{class:`email-card automatic ${K}`,children:[$(`summary`,{children:[$(`b`,{children:J(R===`skipped`?`card.automaticSkipped`:`card.automatic`)}),$(`bdi`,{class:`cut`,children:`text`in o?o.text.replace(p,``).slice(0,200):``}),$(`time`,{dateTime:o.at,children:t(o.at)})]}),q,G]}):$(`article`,{class:`email-card ${K}`,"data-status":R,children:[q,G]})}
function ne({event:e,model:n}){let{from:i,from_name:a,subject:o,...s}=g(e,n)
,S=w(e)
,l=e.audience!==`all`
,k=e.type===`note`&&p.exec(e.text)?.[2]
,j=l?a:b(e,n)
,O=o!==m(n)[`customer.subject`]||!x(n).peek().isEmail
;return $(`div`,{class:`email-head`,children:[$(`p`,{children:[j&&$(`b`,{children:j}),` `,i&&!j.includes(i)&&$(`bdi`,{children:i})]}),$(`time`,{dateTime:S,title:r(S),children:t(S)}),$(`p`,{class:`recipients`,children:[!x(n).peek().channel&&$(`span`,{children:J(`email.by`)}),[`to`,`cc`,`bcc`].map(e=>s[e].length>0&&$(`span`,{children:[J(`card.${e}`),`: `,$(`bdi`,{children:s[e].join(`, `)}),` `]},e))]}),l&&$(`p`,{class:`only-staff`,children:[$(C,{size:`small`}),` `,J(`card.internal`),` `,k&&J(`email.unverified`)]}),o&&O&&$(`p`,{class:`subject`,dir:`auto`,children:o})]})}
export{e as Card};