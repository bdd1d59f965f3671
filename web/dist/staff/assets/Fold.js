import{En as e,qr as t,si as n,un as r}from"./shared.js";function i({title:i,summary:a,reveal:o,children:s}){let c=t(!!o)
;return n(()=>{o&&(c.value=!0)
},[o]),e(`div`,{class:a===void 0?`admin-fold`:`admin-fold group`,children:[e(`button`,{type:`button`,"aria-expanded":c.value,onClick:()=>c.value=!c.value,children:[e(r,{size:`small`}),e(`b`,{children:i}),a&&!c.value&&e(`span`,{class:`soft cut`,"aria-hidden":`true`,children:a})]}),c.value&&e(`div`,{children:s})]})}
export{i as t};