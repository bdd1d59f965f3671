import{A as e,Fn as t,Tn as n,Vr as r,in as i,k as a,un as o,xt as s}from"./shared.js";import{t as c}from"./contacts.js";import{n as l,t as u}from"./labels.js";import{D as d,T as f}from"./work.js";var p=[`here`,`self`,`others`,`contacts`]
,m={all:8,found:12}
;function h(t,n){let r=e(n).split(/\s+/).filter(Boolean)
;return t.filter(({label:t})=>{let n=e(t).split(/[^\p{L}\p{N}]+/u)
;return r.every(e=>n.some(t=>t.startsWith(e)))})}
function g({all:e,customer:g,onContact:_,onClose:v}){let y=r(``)
,{contacts:b}=c(t()?y.value:``)
,x=b.map(e=>({group:`contacts`,label:l(e),detail:u(e),icon:i,run:()=>_(e)}))
,S=[...h(e,y.value),...x]
,C=d(t()?`commands.findContacts`:`commands.find`)
,w=p.map(e=>({group:e,rows:S.filter(t=>t.group===e).slice(0,y.value?m.found:m.all)})).filter(({rows:e})=>e.length)
,T=w.flatMap(e=>e.rows)
,E=e=>{e&&(v(),setTimeout(e.run))
}
,D=a({id:`commands`,count:T.length,onPick:e=>E(T[e]),followsPointer:!0})
;return n(s,{label:d(`commands.title`),class:`palette`,onClose:v,children:[n(`div`,{class:`ask`,children:[n(o,{}),n(`input`,{class:`grow`,role:`combobox`,"aria-expanded":`true`,"aria-controls":`commands`,"aria-activedescendant":D.activeId,"aria-label":C,placeholder:C,onInput:({currentTarget:e})=>{y.value=e.value,D.moveTo(0)
},onKeyDown:D.onKey}),n(`kbd`,{children:`Esc`})]}),n(`div`,{id:`commands`,role:`listbox`,"aria-label":d(`commands.title`),class:`found`,children:[w.map(({group:e,rows:t})=>n(`div`,{role:`group`,"aria-labelledby":`group-${e}`,children:[n(`p`,{id:`group-${e}`,class:`group`,children:e===`here`?d(`commands.here`,{name:g}):d(`commands.${e}`)}),t.map(e=>{let t=T.indexOf(e)
,{icon:r,key:i,label:a,detail:o}=e
;return n(`div`,{class:`command`,...D.option(t),children:[n(r,{}),n(`span`,{class:`grow cut`,dir:`auto`,children:[a,` `,o&&n(`span`,{class:`soft small-text`,children:o})]}),i&&n(`kbd`,{children:f(i)})]},t)})]},e)),T.length===0&&n(`p`,{class:`group`,children:d(`commands.none`)})]}),n(`p`,{class:`how`,children:[n(`span`,{children:[n(`kbd`,{children:`↑`}),` `,n(`kbd`,{children:`↓`}),` `,d(`commands.choose`)]}),n(`span`,{children:[n(`kbd`,{children:`Enter`}),` `,d(`commands.do`)]})]})]})}
export{g as Palette};