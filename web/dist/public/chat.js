(function(){function e(e){let t=e
;try{let n=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;t=JSON.parse(decodeURIComponent(escape(n))).sub??e
}catch{}return new TextEncoder().encode(t).reduce((e,t)=>BigInt.asUintN(64,(e^BigInt(t))*1099511628211n),14695981039346656037n).toString(16).padStart(16,`0`)}
var t=window.holdfastButtonStyles
,n=e=>[...e].reduce((e,t)=>Math.imul(e^t.charCodeAt(0),16777619)>>>0,0x811c9dc5)
;function r(e){let r=new URL(e.src)
,i=t=>e.dataset[t]??r.searchParams.get(t)??``
,a=i(`service`)||`support`
,[o=``,s=``]=t?.[n(a)]??[]
;return{origin:r,service:a,label:i(`label`),title:i(`title`),language:i(`language`),accent:i(`accent`)||o,theme:i(`theme`),side:i(`side`)||s}}
function i({origin:e,...t}){let n=new URL(`chat`,e)
;n.search=``;
for(let e
 of[`service`,`title`,`language`,`accent`,`theme`])t[e]&&n.searchParams.set(e,t[e]);
return n.href}
function a(e){let t=/^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1]
,n=t?.match(t.length===3?/./g:/../g)
;return n?n.map(e=>Number.parseInt(e.repeat(3-e.length),16)):null}
function o(e){let[t,n,r]=e.map(e=>{let t=e/255
;return t<=.04045?t/12.92:((t+.055)/1.055)**2.4})
;return .2126*t+.7152*n+.0722*r}
var s=e=>o(e)>.179?`#000`:`#fff`
,c=(e,t)=>void Object.assign(e.style,t)
,l=`2147483000`
,u=()=>matchMedia(`(max-width: 600px)`).matches
;function d(){let[e,t]=[`svg`,`path`].map(e=>document.createElementNS(`http://www.w3.org/2000/svg`,e))
;return e.setAttribute(`viewBox`,`0 0 16 16`),e.setAttribute(`aria-hidden`,`true`),t.setAttribute(`d`,`M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z`),Object.assign(e.style,{width:`28px`,fill:`none`,stroke:`currentColor`,strokeWidth:`1.2`,strokeLinejoin:`round`}),e.append(t),e}
var f=({side:e})=>({insetInline:e===`start`?`24px auto`:`auto 24px`})
;function p(e,t,n){let r=t.theme?t.theme===`dark`:matchMedia(`(prefers-color-scheme: dark)`).matches
,i=a(t.accent)??(r?[103,197,218]:[11,95,116])
;c(e,{position:`fixed`,bottom:`24px`,zIndex:l,display:n?`flex`:`none`,alignItems:`center`,gap:`10px`,height:`60px`,padding:t.label?`0 22px 0 18px`:`0 16px`,border:`0`,borderRadius:`30px`,background:`rgb(${i})`,color:s(i),font:`600 16px/1 system-ui, sans-serif`,cursor:`pointer`,boxShadow:`0 1px 2px rgb(8 30 36 / .08), 0 8px 24px rgb(8 30 36 / .2)`,...f(t)})
}
function m(e,t,n){let r=t===`open`&&u()
,[i,a]=t===`peek`?[`332px`,`132px`]:[`400px`,`min(720px, calc(100% - 48px))`]
;c(e,{position:`fixed`,inset:r?`0`:`auto`,bottom:r?`0`:t===`peek`?`92px`:`24px`,zIndex:l,display:t===`closed`?`none`:`block`,width:r?`100%`:i,maxWidth:r?``:`calc(100vw - 48px)`,height:r?`100%`:a,border:`0`,borderRadius:r||t===`peek`?`0`:`20px`,boxShadow:r||t===`peek`?`none`:`0 2px 6px rgb(8 30 36 / .1), 0 24px 64px rgb(8 30 36 / .24)`,colorScheme:n.theme||`light dark`,...r?{}:f(n)})
}
var h=`holdfast.site.reset`
,g=`holdfast.site.customer`
;function _(e,t,n){try{return n&&window[e].setItem(t,n),n===``&&window[e].removeItem(t),window[e].getItem(t)??``}catch{return``}}
var v=window
,y=function(){let e=document.currentScript
;return e?.src?e:[...document.querySelectorAll(`script[src*="/chat.js"]`)].pop()??null}()
,b=v.Holdfast
,x=Array.isArray(b)?b:[]
;if(y&&b&&!Array.isArray(b))b.use(r(y));
else if(y){let t=function(t){let n=document.createElement(`div`)
,r=document.createElement(`button`)
,a=document.createElement(`span`)
,o=[]
,s=[]
,c
,l=!1
,u=!1
,f=!1
,v=0
,y=0
,b=``
,x
,S=e=>`holdfast.${e}.${t.service}`
,C=(e,t)=>_(`sessionStorage`,S(e),t?`1`:``)
,w=e=>!!_(`sessionStorage`,S(e))
,T=e=>{let t=`${Math.floor(Date.now()/3e5)}`
;return _(`sessionStorage`,S(e))!==t&&!!_(`sessionStorage`,S(e),t)}
,E=()=>{document.body&&!n.isConnected&&document.body.append(n),c&&!c.isConnected&&document.documentElement.append(c)
}
,D=(e,t)=>{for(let[n,r]
of[...s])n===e&&r(t)
}
,O=e=>{l&&c?.contentWindow?.postMessage(e,t.origin.origin)
}
,k=e=>{e.at=Date.now(),o.push(e),O(e)
}
,A=()=>Number(b||_(`localStorage`,h))
,j=()=>A()&&O({holdfast:`reset`,at:A()})
,M=()=>{c?c.style.opacity=`0`:P(),N()
}
,N=()=>{let e=t.label||`Chat with us`
;c&&(c.title=e,m(c,u?`open`:f?`peek`:`closed`,t)),p(r,t,!u||!l),r.setAttribute(`aria-expanded`,`${u}`),r.setAttribute(`aria-label`,e+(v?` (${v})`:``)),a.textContent=`${t.label}${v?` (${v})`:``}`.trim()
}
,P=()=>{let e=c??document.createElement(`iframe`)
;e.name=`holdfast-loader`,e.allow=`autoplay`,e.src=i(t),c=e,l=!1,E(),setTimeout(()=>{!l&&c===e&&y++<5&&P()
},8e3)
}
,F=e=>{e!==u&&(u=e,f=!1,e&&!c&&P(),C(`open`,e),N(),O({holdfast:`shown`,on:e}),(e&&c?c:r).focus(),D(e?`open`:`close`))
}
,I=()=>{u=w(`open`);
let e=_(`localStorage`,S(`kept`))&&T(`kept`)
;(u||w(`talking`)||w(`unread`)||e||A())&&P(),E(),N()
}
,L={ready:()=>{l=!0,j(),o.forEach(O),O({holdfast:`shown`,on:u})
},reset:()=>{b=_(`localStorage`,h,``)
},customer:({hash:e})=>{_(`localStorage`,g,`${e}`),c&&(c.style.opacity=``)
},track:()=>{let e=()=>document.hidden||O({holdfast:`page`,page:location.origin+location.pathname})
;clearInterval(x),x=setInterval(e,1e3),e()
},close:()=>F(!1),open:()=>F(!0),peek:({on:e})=>{f=!!e
},unread:({count:e})=>{let t=v
;((v=Number(e)||0)||t)&&C(`unread`,v>0),D(`unread`,v)
},kept:({on:e})=>{_(`localStorage`,S(`kept`),e?`1`:``),e||C(`unread`,!1)
},talking:({on:e})=>{!!e!==w(`talking`)&&D(e?`started`:`ended`),C(`talking`,!!e)
}}
;addEventListener(`message`,({origin:e,source:n,data:r})=>{c&&n===c.contentWindow&&e===t.origin.origin&&(L[r?.holdfast]?.(r),N())
}),n.attachShadow({mode:`open`}).append(r),r.type=`button`,r.append(d(),a),r.onclick=()=>F(!u),addEventListener(`resize`,N),addEventListener(`DOMContentLoaded`,E);
let R=new MutationObserver(E)
;for(let e
 of[document,document.documentElement])R.observe(e,{childList:!0});
return I(),{open:()=>F(!0),close:()=>F(!1),identify:t=>{let n=_(`localStorage`,g)
;n&&t?.token&&n!==e(`${t.token}`)&&M(),t?.token&&T(`identified`)&&!c&&(P(),N()),k({holdfast:`identify`,known:t})
},reset:()=>{o=[],C(`identified`,!1),b=`${Date.now()}`,_(`localStorage`,h,b),M(),j()
},set:e=>k({holdfast:`set`,data:e}),on:(e,t)=>{let n=[e,t]
;return s.push(n),()=>void s.splice(s.indexOf(n),1)},use:e=>{e.service!==t.service&&(t=e,clearInterval(x),c?.remove(),c=void 0,v=0,I())
}}}(r(y))
;v.Holdfast=t;
for(let[e,...n]
of x)t[e](...n)
}})();
