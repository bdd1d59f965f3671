import{En as e,ri as t,si as n,un as r}from"./shared.js";import{ut as i}from"./words.js";function a({title:a,parent:o,actions:s,class:c,children:l}){let u=t(null)
;return n(()=>{document.title=`${a} · ${i(`title`)}`,document.activeElement===document.body&&u.current?.focus()
},[a]),e(`section`,{class:`admin-sheet ${c??``}`,"aria-labelledby":`sheet-title`,children:[e(`header`,{children:[o,o&&e(r,{size:`small`,class:`soft`,mirror:!0}),e(`h1`,{id:`sheet-title`,ref:u,tabIndex:-1,class:`grow cut`,dir:`auto`,children:a}),s]}),e(`div`,{class:`admin-body`,children:l})]})}
export{a as t};