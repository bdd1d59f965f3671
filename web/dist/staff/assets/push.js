import{$n as e,Vn as t,qn as n}from"./shared.js";var r=()=>`serviceWorker`in navigator&&`PushManager`in window&&`Notification`in window
,i=()=>r()&&Notification.permission===`granted`&&e.get(`push`)===n.peek()?.agent
;async function a(r){if((Notification.permission===`granted`?`granted`:await Notification.requestPermission())!==`granted`)throw Error(`notifications are not allowed`);await navigator.serviceWorker.register(`worker.js`);
let{pushManager:i}=await navigator.serviceWorker.ready
,a=()=>i.subscribe({userVisibleOnly:!0,applicationServerKey:r})
,{endpoint:s=``,keys:c={}}=(await a().catch(()=>o().then(a))).toJSON()
;await t(`PUT /v1/agents/me/push`,{body:{endpoint:s,p256dh:c.p256dh??``,auth:c.auth??``}}),e.set(`push`,n.peek()?.agent)
}
async function o(){await(await(await navigator.serviceWorker.getRegistration())?.pushManager.getSubscription())?.unsubscribe()
}
async function s(){await t(`DELETE /v1/agents/me/push`,{}),e.remove(`push`),await o()
}
async function c(){try{if(!i())return await s();let{push_key:e}=await t(`GET /v1/agents/me/notifications`,{})
;e&&await a(e)
}catch{}}
export{a,c as i,s as n,i as r,r as t};