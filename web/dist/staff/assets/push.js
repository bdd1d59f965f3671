import{$n as e,Jn as t,Vn as n}from"./shared.js";var r=()=>`serviceWorker`in navigator&&`PushManager`in window&&`Notification`in window
,i=()=>r()&&Notification.permission===`granted`&&e.get(`push`)===t.peek()?.agent
;async function a(r){if((Notification.permission===`granted`?`granted`:await Notification.requestPermission())!==`granted`)throw Error(`notifications are not allowed`);await navigator.serviceWorker.register(`worker.js`);
let{pushManager:i}=await navigator.serviceWorker.ready
,a=()=>i.subscribe({userVisibleOnly:!0,applicationServerKey:r})
,{endpoint:s=``,keys:c={}}=(await a().catch(()=>o().then(a))).toJSON()
;await n(`PUT /v1/agents/me/push`,{body:{endpoint:s,p256dh:c.p256dh??``,auth:c.auth??``}}),e.set(`push`,t.peek()?.agent)
}
async function o(){await(await(await navigator.serviceWorker.getRegistration())?.pushManager.getSubscription())?.unsubscribe()
}
async function s(){await n(`DELETE /v1/agents/me/push`,{}),e.remove(`push`),await o()
}
async function c(){try{if(!i())return await s();let{push_key:e}=await n(`GET /v1/agents/me/notifications`,{})
;e&&await a(e)
}catch{}}
export{a,c as i,s as n,i as r,r as t};