import{Xr as e,ei as t,rn as n,yn as r}from"./shared.js";import{ut as i}from"./words.js";function a({title:a,parent:o,actions:s,class:c,children:l}){let u=e(null)
;return t(()=>{document.title=`${a} · ${i(`title`)}`,document.activeElement===document.body&&u.current?.focus()
},[a]),r(`section`,{class:`admin-sheet ${c??``}`,"aria-labelledby":`sheet-title`,children:[r(`header`,{children:[o,o&&r(n,{size:`small`,class:`soft`,mirror:!0}),r(`h1`,{id:`sheet-title`,ref:u,tabIndex:-1,class:`grow cut`,dir:`auto`,children:a}),s]}),r(`div`,{class:`admin-body`,children:l})]})}
export{a as t};