import{Br as $,Bt as t,Er as n,Vn as r,Xr as i,Yr as a,at as o,ei as s,kr as S,lr as l,qr as T,ti as D,vt as w,yn as O}from"./shared.js";import{C,L,j,k}from"./talk.js";import{J,Y,_,b,c,d,f,g,h,l as ee,m,p,u,v,x}from"./channels.js";var M=2
;function N(e){let[t=0,n=0,r=0,i=1]=e.match(/[\d.]+/g)?.map(Number)??[]
,[a=0,o=0,s=0]=[t,n,r].map(e=>(e/255)**2.2)
;return i<.5?void 0:.2126*a+.7152*o+.0722*s+.05}
var P={before:24,after:12}
,F=/<[^ <>]+>|\(https?:[^ )]*\)|\[(image|cid|mailto|removed)[^\]]*\]|\[crossed out:|^[> ]*\d+\. |^--.*-- *$/gm
,I=/[\p{L}\p{N}]/gu
,E=/[\p{L}\p{N}\p{Extended_Pictographic}]/u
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
var V=e=>!E.test(e.textContent??``)&&e.nodeName!==`IMG`&&!e.querySelector?.(`img`)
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
,A=`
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
function Z({html:e,model:t,folded:n,showsRemote:r,shown:a}){let o=i(null)
,S=$(null)
,D=function(e){let t=T(()=>new Map,[e])
;s(()=>()=>{for(let e
 of t.values())e.then(e=>e&&URL.revokeObjectURL(e))
},[t]);
let n=async t=>{let n=await e.files?.link(t)
,r=n?.shown?await fetch(n.url):void 0
;return r?.ok?URL.createObjectURL(await r.blob()):void 0}
;return e=>{let r=t.get(e)??n(e).catch(()=>void 0)
;return t.set(e,r),r}}(t)
,{value:w}=t.events
,C=new Set(w.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,L=w.flatMap(e=>e.type===`notice`&&e.kind===`file`&&!C.has(e.seq)?[e]:[])
,j=new URL(r?`email-frame-with-pictures`:`email-frame`,l).href
;return s(()=>{let{current:t}=o
,{value:i}=S
;if(!t||i?.URL!==j)return;let{content:s}=Object.assign(i.createElement(`template`),{innerHTML:e})
;for(let e
 of s.querySelectorAll(q))e.remove();
let l={isFolded:!!n&&U(s,n),hasRemotePictures:!1,files:[]}
;for(let e
 of s.querySelectorAll(`a`))Object.assign(e,{target:`_blank`,title:e.href});
for(let e
 of s.querySelectorAll(`div[bgcolor]`))e.style.backgroundColor||=e.getAttribute(`bgcolor`)??``;
i.documentElement.className=s.querySelector(K)?`paper`:``;
for(let e
 of s.querySelectorAll(`img`)){let[,t,n]=/^(?:cid:(\w{64})|https?:(.+))$/is.exec(e.getAttribute(`src`)?.trim()??``)??[]
,i=t?L.findLast(({file:e,mime:n})=>e.includes(t)&&/^image\/(png|jpeg|gif|webp)$/.test(n)):void 0
;e.removeAttribute(`src`),l.hasRemotePictures||=!!n,n&&r?Object.assign(e,{referrerPolicy:`no-referrer`,src:`https:${n}`}):i?D(i.seq).then(t=>t?e.setAttribute(`src`,t):y(e)):y(e),i&&l.files.push(i.seq)
}i.head.replaceChildren(Object.assign(i.createElement(`meta`),{httpEquiv:`x-dns-prefetch-control`,content:`off`}),Object.assign(i.createElement(`style`),{textContent:A})),i.body.dir=`auto`,i.body.replaceChildren(s),i.documentElement.className&&function(e){let t=new Map
,n=[]
;for(let r
 of[e,...e.querySelectorAll(`*`)]){let e=getComputedStyle(r)
,i=N(e.backgroundColor)??t.get(r.parentElement)??1.05
;t.set(r,i);
let a=(N(e.color)??i)/i
,o=Math.max(a,1/a)<M
;(o||n.length)&&n.push([r,o?i<.23?`#fff`:`#000`:e.color])
}for(let[e,t]
of n)e.style.setProperty(`color`,t,`important`)
}(i.body),X(t,i),a.value=l;
let T=0
,w=new ResizeObserver(()=>{cancelAnimationFrame(T),T=requestAnimationFrame(()=>X(t,i))
})
;return w.observe(t),w.observe(i.documentElement),()=>{cancelAnimationFrame(T),w.disconnect()
}},[S.value,e,n?.join(`\0`),L.map(({seq:e})=>e).join()]),s(()=>()=>{a.value=null
},[]),O(`iframe`,{ref:o,class:`email-frame`,title:J(`card.frame`),src:j,sandbox:`allow-same-origin allow-popups allow-popups-to-escape-sandbox`,referrerpolicy:`no-referrer`,onLoad:({currentTarget:e})=>S.value=e.contentDocument},j)}
function Q(e,{seq:t},n){let i={path:{session:e.session,seq:t},query:{through:e.files?.through??``}}
,{data:a,problem:s}=o(async()=>n?r(`GET /v1/sessions/{session}/messages/{seq}/html`,i):null,`${e.session} ${t} ${n}`)
;return{html:n?a.value?.html:void 0,hasFailed:n&&!!s.value}}
var te=e=>e&&`card.why.${e}`in Y&&J(`card.why.${e}`)
;function e({parts:e,...t}){let{model:n}=t
,[{event:r}]=e
,{prefersText:i=!1}=a(ee)
,o=$(!1)
,s=$(null)
,l=$(!1)
,T=$(null)
,k=h(r)
,Y=s.value??i
,{html:b,hasFailed:g}=Q(n,r,k?.html===!0)
,{amendments:m,deliveries:M}=x(n).value
,N=(function(e){let t=e.flatMap(({event:e})=>e.type===`message`?[e]:[])
;if(!t.some(f))return;let n=t.findIndex(e=>j(e)!==``)
,[r,i]=[t.map(({text:e,new_text:t},r)=>r<n?e:[...e].slice(0,r===n?t?.start??0:0).join(``)).join(``),t.map(j).join(``)]
;return[r,i,t.map(({text:e})=>e).join(``).slice(r.length+i.length)]})(e)
,P=b!==void 0&&!Y?T.value:null
,F=n.party(r.by)?.role??(r.by_staff||r.by_integration?`agent`:`flow`)
,I=v(r,n)
,E=r.type===`note`?/^Automatic reply: /m.test(r.text):F===`flow`||F===`bot`
,R=M.get(r.seq)?.status
,z=e.map(e=>e.event)
,B=!I&&R!==`skipped`&&_(z,n.events.value)
,V=e.filter(({kind:e})=>e===`message`)
,H=e.filter(e=>e.kind!==`message`&&!P?.files.includes(m.get(e.event.seq)?.file?.seq??0))
,U=(e,n={})=>O(c,{...t,row:e,card:{isUnfolded:o,...n}},e.key)
,W=({event:e})=>e.type===`note`&&O(`div`,{class:`message`,"data-seq":e.seq,children:O(C,{text:e.text.replace(p,``)})})
,G=O(D,{children:[b!==void 0&&!Y&&O(`div`,{class:`email-html`,"data-seq":P?r.seq:void 0,children:O(Z,{html:b,model:n,folded:o.value?void 0:N,showsRemote:l.value,shown:T})}),O(`div`,{class:P?`email-text replaced`:`email-text`,children:[V.map(e=>U(e,{isReplaced:!!P,body:W(e)})),k?.signature&&O(`div`,{class:`message signature`,children:O(L,{text:k.signature,markdown:!0})})]}),H.length>0&&O(`div`,{class:`email-files`,children:H.map(e=>U(e))}),O(`div`,{class:`entry-notes`,children:[N&&(P?.isFolded!==!1||o.value)&&O(d,{isUnfolded:o}),b!==void 0&&O(w,{bare:!0,small:!0,onClick:()=>s.value=!Y,children:J(Y?`card.formatted`:`card.text`)}),P?.hasRemotePictures&&!l.value&&O(w,{bare:!0,small:!0,title:J(`card.picturesHint`),onClick:()=>l.value=!0,children:J(`card.pictures`)}),(g||k?.html_omitted)&&O(`span`,{children:te(k?.html_omitted)||J(`card.why.unavailable`)}),O(u,{model:n,seq:r.seq})]}),B&&O(`p`,{class:`caution`,role:R===`sending`?`alert`:void 0,children:J(`card.${B}`)})]})
,K=r.audience===`all`?I?`received`:`sent`:`internal`
,q=O(ne,{event:r,model:n})
;return E&&R!==`failed`&&R!==`retrying`&&!i?O(`details`,{class:`email-card automatic ${K}`,children:[O(`summary`,{children:[O(`b`,{children:J(R===`skipped`?`card.automaticSkipped`:`card.automatic`)}),O(`bdi`,{class:`cut`,children:`text`in r?r.text.replace(p,``).slice(0,200):``}),O(`time`,{dateTime:r.at,children:S(r.at)})]}),q,G]}):O(`article`,{class:`email-card ${K}`,"data-status":R,children:[q,G]})}
function ne({event:e,model:r}){let{from:i,from_name:a,subject:o,...s}=g(e,r)
,l=k(e)
,T=e.audience!==`all`
,D=e.type===`note`&&p.exec(e.text)?.[2]
,w=T?a:b(e,r)
,C=o!==m(r)[`customer.subject`]||!x(r).peek().isEmail
;return O(`div`,{class:`email-head`,children:[O(`p`,{children:[w&&O(`b`,{children:w}),` `,i&&!w.includes(i)&&O(`bdi`,{children:i})]}),O(`time`,{dateTime:l,title:n(l),children:S(l)}),O(`p`,{class:`recipients`,children:[!x(r).peek().channel&&O(`span`,{children:J(`email.by`)}),[`to`,`cc`,`bcc`].map(e=>s[e].length>0&&O(`span`,{children:[J(`card.${e}`),`: `,O(`bdi`,{children:s[e].join(`, `)}),` `]},e))]}),T&&O(`p`,{class:`only-staff`,children:[O(t,{size:`small`}),` `,J(`card.internal`),` `,D&&J(`email.unverified`)]}),o&&C&&O(`p`,{class:`subject`,dir:`auto`,children:o})]})}
export{e as Card};