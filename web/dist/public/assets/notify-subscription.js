async function e(e){if(await Notification.requestPermission()!==`granted`)throw Error(`notifications are not allowed`);let{pushManager:n}=await t()
,r={userVisibleOnly:!0,applicationServerKey:e}
,{endpoint:i,keys:a}=(await n.subscribe(r).catch(async e=>{if(!await(await n.getSubscription())?.unsubscribe())throw e;return n.subscribe(r)})).toJSON()
;return{endpoint:i,keys:a}}
async function t(){let e=await navigator.serviceWorker.register(new URL(new URL(`worker.js`,import.meta.url).href,``+import.meta.url))
,t=e.installing??e.waiting
;for(;!e.active&&t&&t.state!==`redundant`;)await new Promise(e=>t.addEventListener(`statechange`,e,{once:!0}));
return e}
function n(){let e=window.open(new URL(`#notify`,location.href),`_blank`,`width=440,height=420`)
;return e?new Promise(t=>{let n=n=>{clearInterval(i),window.removeEventListener(`message`,r),e.close(),t(n)
}
,r=({source:t,origin:r,data:i})=>{t===e&&r===location.origin&&n(i.subscription)
}
,i=setInterval(()=>e.closed&&n(null),500)
;window.addEventListener(`message`,r)
}):Promise.reject(Error(`the window was blocked`))}
async function r(t){let n=await e(t)
;window.opener.postMessage({subscription:n},location.origin)
}
export{e as subscribe,r as subscribeForOpener,n as subscribeInWindow};