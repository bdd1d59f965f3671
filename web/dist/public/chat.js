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
,u=`M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z`
,d=()=>matchMedia(`(max-width: 600px)`).matches
;function f(){let[e,t]=[`svg`,`path`].map(e=>document.createElementNS(`http://www.w3.org/2000/svg`,e))
;return e.setAttribute(`viewBox`,`0 0 16 16`),e.setAttribute(`aria-hidden`,`true`),t.setAttribute(`d`,u),Object.assign(e.style,{width:`28px`,fill:`none`,stroke:`currentColor`,strokeWidth:`1.2`,strokeLinejoin:`round`}),e.append(t),e}
var p=({side:e})=>({insetInline:e===`start`?`24px auto`:`auto 24px`})
;function m(e,t,n){let r=t.theme?t.theme===`dark`:matchMedia(`(prefers-color-scheme: dark)`).matches
,i=a(t.accent)??(r?[103,197,218]:[11,95,116])
;c(e,{position:`fixed`,bottom:`24px`,zIndex:l,display:n?`flex`:`none`,alignItems:`center`,gap:`10px`,height:`60px`,padding:t.label?`0 22px 0 18px`:`0 16px`,border:`0`,borderRadius:`30px`,background:`rgb(${i})`,color:s(i),font:`600 16px/1 system-ui, sans-serif`,cursor:`pointer`,boxShadow:`0 1px 2px rgb(8 30 36 / .08), 0 8px 24px rgb(8 30 36 / .2)`,...p(t)})
}
function h(e,t,n){let r=t===`open`&&d()
,[i,a]=t===`peek`?[`332px`,`132px`]:[`400px`,`min(720px, calc(100% - 48px))`]
;c(e,{position:`fixed`,inset:r?`0`:`auto`,bottom:r?`0`:t===`peek`?`92px`:`24px`,zIndex:l,display:t===`closed`?`none`:`block`,width:r?`100%`:i,maxWidth:r?``:`calc(100vw - 48px)`,height:r?`100%`:a,border:`0`,borderRadius:r||t===`peek`?`0`:`20px`,boxShadow:r||t===`peek`?`none`:`0 2px 6px rgb(8 30 36 / .1), 0 24px 64px rgb(8 30 36 / .24)`,colorScheme:n.theme||`light dark`,...r?{}:p(n)})
}
var g=`holdfast.site.reset`
,_=`holdfast.site.customer`
;function v(e,t,n){try{return n&&window[e].setItem(t,n),n===``&&window[e].removeItem(t),window[e].getItem(t)??``}catch{return``}}
var y=window
,b=function(){let e=document.currentScript
;return e?.src?e:[...document.querySelectorAll(`script[src*="/chat.js"]`)].pop()??null}()
,x=y.Holdfast
,S=Array.isArray(x)?x:[]
;if(b&&x&&!Array.isArray(x))x.use(r(b));
else if(b){let t=function(t){let n=document.createElement(`div`)
,r=document.createElement(`button`)
,a=document.createElement(`span`)
,o=[]
,s=[]
,c
,l=!1
,u=!1
,d=!1
,p=0
,y=0
,b=``
,x
,S=e=>`holdfast.${e}.${t.service}`
,C=(e,t)=>v(`sessionStorage`,S(e),t?`1`:``)
,w=e=>!!v(`sessionStorage`,S(e))
,T=()=>{document.body&&!n.isConnected&&document.body.append(n),c&&!c.isConnected&&document.documentElement.append(c)
}
,E=(e,t)=>{for(let[n,r]
of[...s])n===e&&r(t)
}
,D=e=>{l&&c?.contentWindow?.postMessage(e,t.origin.origin)
}
,O=e=>{e.at=Date.now(),o.push(e),D(e)
}
,k=()=>Number(b||v(`localStorage`,g))
,A=()=>k()&&D({holdfast:`reset`,at:k()})
,j=()=>{c?c.style.opacity=`0`:N(),M()
}
,M=()=>{let e=t.label||`Chat with us`
;c&&(c.title=e,h(c,u?`open`:d?`peek`:`closed`,t)),m(r,t,!u||!l),r.setAttribute(`aria-expanded`,`${u}`),r.setAttribute(`aria-label`,e+(p?` (${p})`:``)),a.textContent=`${t.label}${p?` (${p})`:``}`.trim()
}
,N=()=>{let e=c??document.createElement(`iframe`)
;e.name=`holdfast-loader`,e.allow=`autoplay`,e.src=i(t),c=e,l=!1,T(),setTimeout(()=>{!l&&c===e&&y++<5&&N()
},8e3)
}
,P=e=>{e!==u&&(u=e,d=!1,e&&!c&&N(),C(`open`,e),M(),D({holdfast:`shown`,on:e}),(e&&c?c:r).focus(),E(e?`open`:`close`))
}
,F=()=>{((u=w(`open`))||w(`talking`)||k())&&N(),T(),M()
}
,I={ready:()=>{l=!0,A(),o.forEach(D),D({holdfast:`shown`,on:u})
},reset:()=>{b=v(`localStorage`,g,``)
},customer:({hash:e})=>{v(`localStorage`,_,`${e}`),c&&(c.style.opacity=``)
},track:()=>{let e=()=>document.hidden||D({holdfast:`page`,page:location.origin+location.pathname})
;clearInterval(x),x=setInterval(e,1e3),e()
},close:()=>P(!1),open:()=>P(!0),peek:({on:e})=>{d=!!e
},unread:({count:e})=>{p=Number(e)||0,E(`unread`,p)
},talking:({on:e})=>{!!e!==w(`talking`)&&E(e?`started`:`ended`),C(`talking`,!!e)
}}
;addEventListener(`message`,({origin:e,source:n,data:r})=>{c&&n===c.contentWindow&&e===t.origin.origin&&(I[r?.holdfast]?.(r),M())
}),n.attachShadow({mode:`open`}).append(r),r.type=`button`,r.append(f(),a),r.onclick=()=>P(!u),addEventListener(`resize`,M),addEventListener(`DOMContentLoaded`,T);
let L=new MutationObserver(T)
;for(let e
 of[document,document.documentElement])L.observe(e,{childList:!0});
return F(),{open:()=>P(!0),close:()=>P(!1),identify:t=>{let n=v(`localStorage`,_)
;n&&t?.token&&n!==e(`${t.token}`)&&j(),O({holdfast:`identify`,known:t})
},reset:()=>{o=[],b=`${Date.now()}`,v(`localStorage`,g,b),j(),A()
},set:e=>O({holdfast:`set`,data:e}),on:(e,t)=>{let n=[e,t]
;return s.push(n),()=>void s.splice(s.indexOf(n),1)},use:e=>{e.service!==t.service&&(t=e,clearInterval(x),c?.remove(),c=void 0,p=0,F())
}}}(r(b))
;y.Holdfast=t;
for(let[e,...n]
of S)t[e](...n)
}})();
