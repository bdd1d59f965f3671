import{i,r}from"./runs.js";import{Ir as n,bn as t,yn as e}from"./shared.js";function a({events:a}){let o=r(a).find(({stage:i})=>i===`approval`)
;return o?e(`p`,{class:`under`,role:`status`,children:e(`b`,{children:i(`approval`,{title:n(t(o.proposed.action))})})}):null}
export{a as PendingApproval};