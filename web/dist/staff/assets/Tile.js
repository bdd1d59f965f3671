import{En as e,ai as t}from"./shared.js";function n({icon:n,title:r,detail:i,onSelect:a}){let o=t()
;return e(`div`,{children:[e(n,{}),e(`button`,{type:`button`,"aria-describedby":o,"aria-disabled":!a,onClick:a,children:r}),e(`span`,{id:o,children:i})]})}
export{n as t};