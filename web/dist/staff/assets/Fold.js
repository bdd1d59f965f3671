import{Br as e,ei as t,rn as n,yn as r}from"./shared.js";function i({title:i,summary:a,reveal:o,children:s}){let c=e(!!o)
;return t(()=>{o&&(c.value=!0)
},[o]),r(`div`,{class:a===void 0?`admin-fold`:`admin-fold group`,children:[r(`button`,{type:`button`,"aria-expanded":c.value,onClick:()=>c.value=!c.value,children:[r(n,{size:`small`}),r(`b`,{children:i}),a&&!c.value&&r(`span`,{class:`soft cut`,"aria-hidden":`true`,children:a})]}),c.value&&r(`div`,{children:s})]})}
export{i as t};