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
,v=3e5
;function y(e,t,n){try{return n&&window[e].setItem(t,n),n===``&&window[e].removeItem(t),window[e].getItem(t)??``}catch{return``}}
var b=window
,x=function(){let e=document.currentScript
;return e?.src?e:[...document.querySelectorAll(`script[src*="/chat.js"]`)].pop()??null}()
,S=b.Holdfast
,C=Array.isArray(S)?S:[]
;if(x&&S&&!Array.isArray(S))S.use(r(x));
else if(x){let t=function(t){let n=document.createElement(`div`)
,r=document.createElement(`button`)
,a=document.createElement(`span`)
,o=[]
,s=[]
,c
,l=!1
,u=!1
,d=!1
,p=0
,b=0
,x=``
,S
,C=e=>`holdfast.${e}.${t.service}`
,w=(e,t)=>y(`sessionStorage`,C(e),t?`1`:``)
,T=e=>!!y(`sessionStorage`,C(e))
,E=e=>{let t=`${Math.floor(Date.now()/v)}`
;return y(`sessionStorage`,C(e))!==t&&!!y(`sessionStorage`,C(e),t)}
,D=()=>{document.body&&!n.isConnected&&document.body.append(n),c&&!c.isConnected&&document.documentElement.append(c)
}
,O=(e,t)=>{for(let[n,r]
of[...s])n===e&&r(t)
}
,k=e=>{l&&c?.contentWindow?.postMessage(e,t.origin.origin)
}
,A=e=>{e.at=Date.now(),o.push(e),k(e)
}
,j=()=>Number(x||y(`localStorage`,g))
,M=()=>j()&&k({holdfast:`reset`,at:j()})
,N=()=>{c?c.style.opacity=`0`:F(),P()
}
,P=()=>{let e=t.label||`Chat with us`
;c&&(c.title=e,h(c,u?`open`:d?`peek`:`closed`,t)),m(r,t,!u||!l),r.setAttribute(`aria-expanded`,`${u}`),r.setAttribute(`aria-label`,e+(p?` (${p})`:``)),a.textContent=`${t.label}${p?` (${p})`:``}`.trim()
}
,F=()=>{let e=c??document.createElement(`iframe`)
;e.name=`holdfast-loader`,e.allow=`autoplay`,e.src=i(t),c=e,l=!1,D(),setTimeout(()=>{!l&&c===e&&b++<5&&F()
},8e3)
}
,I=e=>{e!==u&&(u=e,d=!1,e&&!c&&F(),w(`open`,e),P(),k({holdfast:`shown`,on:e}),(e&&c?c:r).focus(),O(e?`open`:`close`))
}
,L=()=>{u=T(`open`);
let e=y(`localStorage`,C(`kept`))&&E(`kept`)
;(u||T(`talking`)||T(`unread`)||e||j())&&F(),D(),P()
}
,R={ready:()=>{l=!0,M(),o.forEach(k),k({holdfast:`shown`,on:u})
},reset:()=>{x=y(`localStorage`,g,``)
},customer:({hash:e})=>{y(`localStorage`,_,`${e}`),c&&(c.style.opacity=``)
},track:()=>{let e=()=>document.hidden||k({holdfast:`page`,page:location.origin+location.pathname})
;clearInterval(S),S=setInterval(e,1e3),e()
},close:()=>I(!1),open:()=>I(!0),peek:({on:e})=>{d=!!e
},unread:({count:e})=>{let t=p
;((p=Number(e)||0)||t)&&w(`unread`,p>0),O(`unread`,p)
},kept:({on:e})=>{y(`localStorage`,C(`kept`),e?`1`:``),e||w(`unread`,!1)
},talking:({on:e})=>{!!e!==T(`talking`)&&O(e?`started`:`ended`),w(`talking`,!!e)
}}
;addEventListener(`message`,({origin:e,source:n,data:r})=>{c&&n===c.contentWindow&&e===t.origin.origin&&(R[r?.holdfast]?.(r),P())
}),n.attachShadow({mode:`open`}).append(r),r.type=`button`,r.append(f(),a),r.onclick=()=>I(!u),addEventListener(`resize`,P),addEventListener(`DOMContentLoaded`,D);
let z=new MutationObserver(D)
;for(let e
 of[document,document.documentElement])z.observe(e,{childList:!0});
return L(),{open:()=>I(!0),close:()=>I(!1),identify:t=>{let n=y(`localStorage`,_)
;n&&t?.token&&n!==e(`${t.token}`)&&N(),t?.token&&E(`identified`)&&!c&&(F(),P()),A({holdfast:`identify`,known:t})
},reset:()=>{o=[],w(`identified`,!1),x=`${Date.now()}`,y(`localStorage`,g,x),N(),M()
},set:e=>A({holdfast:`set`,data:e}),on:(e,t)=>{let n=[e,t]
;return s.push(n),()=>void s.splice(s.indexOf(n),1)},use:e=>{e.service!==t.service&&(t=e,clearInterval(S),c?.remove(),c=void 0,p=0,L())
}}}(r(x))
;b.Holdfast=t;
for(let[e,...n]
of C)t[e](...n)
}})();
