import{Bt as e,Ft as t,Tn as n,Tt as r,Vr as i}from"./shared.js";import{lt as a}from"./words.js";function o({text:o,label:s}){let c=i(null)
;if(!navigator.clipboard)return null;let l=async()=>{let e=await navigator.clipboard.writeText(o).then(()=>!0,()=>!1)
;c.value={text:o,succeeded:e}
}
,u=c.value?.text===o?c.value:null
;return n(r,{small:!0,icon:u?.succeeded?t:e,title:s,onClick:()=>void l(),children:n(`span`,{"aria-live":`polite`,children:a(u?u.succeeded?`copy.done`:`copy.failed`:`copy`)})})}
function s({text:e,label:t}){return n(`div`,{class:`admin-copy`,role:`group`,"aria-label":t,children:[n(`code`,{class:`grow`,children:e}),n(o,{text:e,label:t})]})}
export{s as n,o as t};