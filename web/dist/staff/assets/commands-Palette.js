import{En as e,O as s,an as c,dn as r,k as i,qr as a,xt as o}from"./shared.js";import{t}from"./contacts.js";import{n,t as l}from"./labels.js";import{K as u,W as d}from"./work.js";var f=[`here`,`self`,`others`,`contacts`]
,p={all:8,found:12}
;function m({all:m,customer:h,onContact:g,onClose:_}){let v=a(``)
,{contacts:y}=t(v.value)
,b=y.map(e=>({group:`contacts`,label:n(e),detail:l(e),icon:c,run:()=>g(e)}))
,x=[...function(e,s){let c=i(s).split(/\s+/).filter(Boolean)
;return e.filter(({label:e})=>{let s=i(e).split(/[^\p{L}\p{N}]+/u)
;return c.every(e=>s.some(s=>s.startsWith(e)))})}(m,v.value),...b]
,S=u(`commands.findContacts`)
,C=f.map(e=>({group:e,rows:x.filter(s=>s.group===e).slice(0,v.value?p.found:p.all)})).filter(({rows:e})=>e.length)
,w=C.flatMap(e=>e.rows)
,T=e=>{e&&(_(),setTimeout(e.run))
}
,E=s({id:`commands`,count:w.length,onPick:e=>T(w[e]),followsPointer:!0})
;return e(o,{label:u(`commands.title`),class:`palette`,onClose:_,children:[e(`div`,{class:`ask`,children:[e(r,{}),e(`input`,{class:`grow`,role:`combobox`,"aria-expanded":`true`,"aria-controls":`commands`,"aria-activedescendant":E.activeId,"aria-label":S,placeholder:S,onInput:({currentTarget:e})=>{v.value=e.value,E.moveTo(0)
},onKeyDown:E.onKey}),e(`kbd`,{children:`Esc`})]}),e(`div`,{id:`commands`,role:`listbox`,"aria-label":u(`commands.title`),class:`found`,children:[C.map(({group:s,rows:c})=>e(`div`,{role:`group`,"aria-labelledby":`group-${s}`,children:[e(`p`,{id:`group-${s}`,class:`group`,children:s===`here`?u(`commands.here`,{name:h}):u(`commands.${s}`)}),c.map(s=>{let c=w.indexOf(s)
,{icon:r,key:i,label:a,detail:o}=s
;return e(`div`,{class:`command`,...E.option(c),children:[e(r,{}),e(`span`,{class:`grow cut`,dir:`auto`,children:[a,` `,o&&e(`span`,{class:`soft small-text`,children:o})]}),i&&e(`kbd`,{children:d(i)})]},c)})]},s)),w.length===0&&e(`p`,{class:`group`,children:u(`commands.none`)})]}),e(`p`,{class:`how`,children:[e(`span`,{children:[e(`kbd`,{children:`↑`}),` `,e(`kbd`,{children:`↓`}),` `,u(`commands.choose`)]}),e(`span`,{children:[e(`kbd`,{children:`Enter`}),` `,u(`commands.do`)]})]})]})}
export{m as Palette};