import{Bt as e,En as t,Ft as n,Tt as r,qr as i}from"./shared.js";import{ut as a}from"./words.js";function o({text:o,label:s}){let c=i(null)
;if(!navigator.clipboard)return null;let l=async()=>{let e=await navigator.clipboard.writeText(o).then(()=>!0,()=>!1)
;c.value={text:o,succeeded:e}
}
,u=c.value?.text===o?c.value:null
;return t(r,{small:!0,icon:u?.succeeded?n:e,title:s,onClick:()=>void l(),children:t(`span`,{"aria-live":`polite`,children:a(u?u.succeeded?`copy.done`:`copy.failed`:`copy`)})})}
function s({text:e,label:n}){return t(`div`,{class:`admin-copy`,role:`group`,"aria-label":n,children:[t(`code`,{class:`grow`,children:e}),t(o,{text:e,label:n})]})}
export{s as n,o as t};