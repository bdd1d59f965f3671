import{Qr as e,yn as t}from"./shared.js";function n({icon:n,title:r,detail:i,onSelect:a}){let o=e()
;return t(`div`,{children:[t(n,{}),t(`button`,{type:`button`,"aria-describedby":o,"aria-disabled":!a,onClick:a,children:r}),t(`span`,{id:o,children:i})]})}
export{n as t};