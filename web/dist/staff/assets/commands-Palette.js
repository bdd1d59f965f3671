import{D as e,Fn as t,O as n,Vr as r,ln as i,rn as a,wn as o,yt as s}from"./shared.js";import{t as c}from"./contacts.js";import{n as l,t as u}from"./labels.js";import{D as d,k as f}from"./work.js";var p=[`here`,`self`,`others`,`contacts`]
,m={all:8,found:12}
;function h(e,t){let r=n(t).split(/\s+/).filter(Boolean)
;return e.filter(({label:e})=>{let t=n(e).split(/[^\p{L}\p{N}]+/u)
;return r.every(e=>t.some(t=>t.startsWith(e)))})}
function g({all:n,customer:g,onContact:_,onClose:v}){let y=r(``)
,{contacts:b}=c(t()?y.value:``)
,x=b.map(e=>({group:`contacts`,label:l(e),detail:u(e),icon:a,run:()=>_(e)}))
,S=[...h(n,y.value),...x]
,C=f(t()?`commands.findContacts`:`commands.find`)
,w=p.map(e=>({group:e,rows:S.filter(t=>t.group===e).slice(0,y.value?m.found:m.all)})).filter(({rows:e})=>e.length)
,T=w.flatMap(e=>e.rows)
,E=e=>{e&&(v(),setTimeout(e.run))
}
,D=e({id:`commands`,count:T.length,onPick:e=>E(T[e]),followsPointer:!0})
;return o(s,{label:f(`commands.title`),class:`palette`,onClose:v,children:[o(`div`,{class:`ask`,children:[o(i,{}),o(`input`,{class:`grow`,role:`combobox`,"aria-expanded":`true`,"aria-controls":`commands`,"aria-activedescendant":D.activeId,"aria-label":C,placeholder:C,onInput:({currentTarget:e})=>{y.value=e.value,D.moveTo(0)
},onKeyDown:D.onKey}),o(`kbd`,{children:`Esc`})]}),o(`div`,{id:`commands`,role:`listbox`,"aria-label":f(`commands.title`),class:`found`,children:[w.map(({group:e,rows:t})=>o(`div`,{role:`group`,"aria-labelledby":`group-${e}`,children:[o(`p`,{id:`group-${e}`,class:`group`,children:e===`here`?f(`commands.here`,{name:g}):f(`commands.${e}`)}),t.map(e=>{let t=T.indexOf(e)
,{icon:n,key:r,label:i,detail:a}=e
;return o(`div`,{class:`command`,...D.option(t),children:[o(n,{}),o(`span`,{class:`grow cut`,dir:`auto`,children:[i,` `,a&&o(`span`,{class:`soft small-text`,children:a})]}),r&&o(`kbd`,{children:d(r)})]},t)})]},e)),T.length===0&&o(`p`,{class:`group`,children:f(`commands.none`)})]}),o(`p`,{class:`how`,children:[o(`span`,{children:[o(`kbd`,{children:`↑`}),` `,o(`kbd`,{children:`↓`}),` `,f(`commands.choose`)]}),o(`span`,{children:[o(`kbd`,{children:`Enter`}),` `,f(`commands.do`)]})]})]})}
export{g as Palette};