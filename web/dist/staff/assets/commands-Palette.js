import{En as e,O as t,Rn as n,Xr as r,an as i,dn as a,k as o,xt as s}from"./shared.js";import{t as c}from"./contacts.js";import{n as l,t as u}from"./labels.js";import{G as d,q as f}from"./work.js";var p=[`here`,`self`,`others`,`contacts`]
,m={all:8,found:12}
;function h(e,t){let n=o(t).split(/\s+/).filter(Boolean)
;return e.filter(({label:e})=>{let t=o(e).split(/[^\p{L}\p{N}]+/u)
;return n.every(e=>t.some(t=>t.startsWith(e)))})}
function g({all:o,customer:g,onContact:_,onClose:v}){let y=r(``)
,{contacts:b}=c(n()?y.value:``)
,x=b.map(e=>({group:`contacts`,label:l(e),detail:u(e),icon:i,run:()=>_(e)}))
,S=[...h(o,y.value),...x]
,C=f(n()?`commands.findContacts`:`commands.find`)
,w=p.map(e=>({group:e,rows:S.filter(t=>t.group===e).slice(0,y.value?m.found:m.all)})).filter(({rows:e})=>e.length)
,T=w.flatMap(e=>e.rows)
,E=e=>{e&&(v(),setTimeout(e.run))
}
,D=t({id:`commands`,count:T.length,onPick:e=>E(T[e]),followsPointer:!0})
;return e(s,{label:f(`commands.title`),class:`palette`,onClose:v,children:[e(`div`,{class:`ask`,children:[e(a,{}),e(`input`,{class:`grow`,role:`combobox`,"aria-expanded":`true`,"aria-controls":`commands`,"aria-activedescendant":D.activeId,"aria-label":C,placeholder:C,onInput:({currentTarget:e})=>{y.value=e.value,D.moveTo(0)
},onKeyDown:D.onKey}),e(`kbd`,{children:`Esc`})]}),e(`div`,{id:`commands`,role:`listbox`,"aria-label":f(`commands.title`),class:`found`,children:[w.map(({group:t,rows:n})=>e(`div`,{role:`group`,"aria-labelledby":`group-${t}`,children:[e(`p`,{id:`group-${t}`,class:`group`,children:t===`here`?f(`commands.here`,{name:g}):f(`commands.${t}`)}),n.map(t=>{let n=T.indexOf(t)
,{icon:r,key:i,label:a,detail:o}=t
;return e(`div`,{class:`command`,...D.option(n),children:[e(r,{}),e(`span`,{class:`grow cut`,dir:`auto`,children:[a,` `,o&&e(`span`,{class:`soft small-text`,children:o})]}),i&&e(`kbd`,{children:d(i)})]},n)})]},t)),T.length===0&&e(`p`,{class:`group`,children:f(`commands.none`)})]}),e(`p`,{class:`how`,children:[e(`span`,{children:[e(`kbd`,{children:`↑`}),` `,e(`kbd`,{children:`↓`}),` `,f(`commands.choose`)]}),e(`span`,{children:[e(`kbd`,{children:`Enter`}),` `,f(`commands.do`)]})]})]})}
export{g as Palette};