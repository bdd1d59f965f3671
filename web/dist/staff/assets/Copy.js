import{Br as e,Nt as t,Ot as n,vt as r,yn as i}from"./shared.js";import{ut as a}from"./words.js";function o({text:o,label:s}){let c=e(null)
;if(!navigator.clipboard)return null;let l=async()=>{let e=await navigator.clipboard.writeText(o).then(()=>!0,()=>!1)
;c.value={text:o,succeeded:e}
}
,u=c.value?.text===o?c.value:null
;return i(r,{small:!0,icon:u?.succeeded?n:t,title:s,onClick:()=>void l(),children:i(`span`,{"aria-live":`polite`,children:a(u?u.succeeded?`copy.done`:`copy.failed`:`copy`)})})}
function s({text:e,label:t}){return i(`div`,{class:`admin-copy`,role:`group`,"aria-label":t,children:[i(`code`,{class:`grow`,children:e}),i(o,{text:e,label:t})]})}
export{s as n,o as t};