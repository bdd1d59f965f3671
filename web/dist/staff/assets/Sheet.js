import{$r as e,En as t,ri as n,un as r}from"./shared.js";import{lt as i}from"./words.js";function a({title:a,parent:o,actions:s,class:c,children:l}){let u=e(null)
;return n(()=>{document.title=`${a} · ${i(`title`)}`,document.activeElement===document.body&&u.current?.focus()
},[a]),t(`section`,{class:`admin-sheet ${c??``}`,"aria-labelledby":`sheet-title`,children:[t(`header`,{children:[o,o&&t(r,{size:`small`,class:`soft`,mirror:!0}),t(`h1`,{id:`sheet-title`,ref:u,tabIndex:-1,class:`grow cut`,dir:`auto`,children:a}),s]}),t(`div`,{class:`admin-body`,children:l})]})}
export{a as t};