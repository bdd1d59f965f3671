import{En as e,O as t,an as n,dn as r,k as i,qr as a,xt as o}from"./shared.js";import{t as s}from"./contacts.js";import{n as c,t as l}from"./labels.js";import{K as u,W as d}from"./work.js";var f=[`here`,`self`,`others`,`contacts`]
,p={all:8,found:12}
;function m(e,t){let n=i(t).split(/\s+/).filter(Boolean)
;return e.filter(({label:e})=>{let t=i(e).split(/[^\p{L}\p{N}]+/u)
;return n.every(e=>t.some(t=>t.startsWith(e)))})}
function h({all:i,customer:h,onContact:g,onClose:_}){let v=a(``)
,{contacts:y}=s(v.value)
,b=y.map(e=>({group:`contacts`,label:c(e),detail:l(e),icon:n,run:()=>g(e)}))
,x=[...m(i,v.value),...b]
,S=u(`commands.findContacts`)
,C=f.map(e=>({group:e,rows:x.filter(t=>t.group===e).slice(0,v.value?p.found:p.all)})).filter(({rows:e})=>e.length)
,w=C.flatMap(e=>e.rows)
,T=e=>{e&&(_(),setTimeout(e.run))
}
,E=t({id:`commands`,count:w.length,onPick:e=>T(w[e]),followsPointer:!0})
;return e(o,{label:u(`commands.title`),class:`palette`,onClose:_,children:[e(`div`,{class:`ask`,children:[e(r,{}),e(`input`,{class:`grow`,role:`combobox`,"aria-expanded":`true`,"aria-controls":`commands`,"aria-activedescendant":E.activeId,"aria-label":S,placeholder:S,onInput:({currentTarget:e})=>{v.value=e.value,E.moveTo(0)
},onKeyDown:E.onKey}),e(`kbd`,{children:`Esc`})]}),e(`div`,{id:`commands`,role:`listbox`,"aria-label":u(`commands.title`),class:`found`,children:[C.map(({group:t,rows:n})=>e(`div`,{role:`group`,"aria-labelledby":`group-${t}`,children:[e(`p`,{id:`group-${t}`,class:`group`,children:t===`here`?u(`commands.here`,{name:h}):u(`commands.${t}`)}),n.map(t=>{let n=w.indexOf(t)
,{icon:r,key:i,label:a,detail:o}=t
;return e(`div`,{class:`command`,...E.option(n),children:[e(r,{}),e(`span`,{class:`grow cut`,dir:`auto`,children:[a,` `,o&&e(`span`,{class:`soft small-text`,children:o})]}),i&&e(`kbd`,{children:d(i)})]},n)})]},t)),w.length===0&&e(`p`,{class:`group`,children:u(`commands.none`)})]}),e(`p`,{class:`how`,children:[e(`span`,{children:[e(`kbd`,{children:`↑`}),` `,e(`kbd`,{children:`↓`}),` `,u(`commands.choose`)]}),e(`span`,{children:[e(`kbd`,{children:`Enter`}),` `,u(`commands.do`)]})]})]})}
export{h as Palette};