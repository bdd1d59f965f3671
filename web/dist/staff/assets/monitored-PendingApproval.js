import{n,r}from"./runs.js";import{Dn as e,En as t,Ur as i}from"./shared.js";function a({events:a}){let o=n(a).find(({stage:n})=>n===`approval`)
;return o?t(`p`,{class:`under`,role:`status`,children:t(`b`,{children:r(`approval`,{title:i(e(o.proposed.action))})})}):null}
export{a as PendingApproval};