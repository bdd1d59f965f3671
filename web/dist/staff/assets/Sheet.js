import{Ir as e,Mr as t,ln as n,qt as r}from"./shared.js";import{lt as i}from"./words.js";function a({title:a,parent:o,actions:s,class:c,children:l}){let u=t(null)
;return e(()=>{document.title=`${a} · ${i(`title`)}`,document.activeElement===document.body&&u.current?.focus()
},[a]),n(`section`,{class:`admin-sheet ${c??``}`,"aria-labelledby":`sheet-title`,children:[n(`header`,{children:[o,o&&n(r,{size:`small`,class:`soft`,mirror:!0}),n(`h1`,{id:`sheet-title`,ref:u,tabIndex:-1,class:`grow cut`,dir:`auto`,children:a}),s]}),n(`div`,{class:`admin-body`,children:l})]})}
export{a as t};