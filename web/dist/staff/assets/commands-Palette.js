import{En as e,Hr as t,Kr as n,Mr as r,Yt as i,ft as a,gn as o,k as s,tn as c}from"./shared.js";import{t as l}from"./contacts.js";import{n as u,t as d}from"./labels.js";import{E as f,w as p}from"./work.js";var m=[`here`,`self`,`others`,`contacts`]
,h={all:8,found:12}
;function g(e,t){let n=s(t).split(/\s+/).filter(Boolean)
;return e.filter(({label:e})=>{let t=s(e).split(/[^\p{L}\p{N}]+/u)
;return n.every(e=>t.some(t=>t.startsWith(e)))})}
function _({all:s,customer:_,onContact:v,onClose:y}){let b=r(``)
,x=r(0)
,S=t(null)
,{contacts:C}=l(e()?b.value:``)
,w=C.map(e=>({group:`contacts`,label:u(e),detail:d(e),icon:i,run:()=>v(e)}))
,T=[...g(s,b.value),...w]
,E=f(e()?`commands.findContacts`:`commands.find`)
,D=m.map(e=>({group:e,rows:T.filter(t=>t.group===e).slice(0,b.value?h.found:h.all)})).filter(({rows:e})=>e.length)
,O=D.flatMap(e=>e.rows)
,k=e=>{e&&(y(),setTimeout(e.run))
}
;return n(()=>S.current?.querySelector(`[aria-selected="true"]`)?.scrollIntoView({block:`nearest`}),[x.value]),o(a,{label:f(`commands.title`),class:`palette`,onClose:y,children:[o(`div`,{class:`ask`,children:[o(c,{}),o(`input`,{class:`grow`,role:`combobox`,"aria-expanded":`true`,"aria-controls":`commands`,"aria-activedescendant":O.length?`command-${x.value}`:void 0,"aria-label":E,placeholder:E,onInput:({currentTarget:e})=>{b.value=e.value,x.value=0
},onKeyDown:e=>{let t={ArrowDown:1,ArrowUp:-1}[e.key]
;if(t)x.value=(x.value+t+O.length)%Math.max(1,O.length);
else if(e.key===`Enter`&&!e.isComposing)k(O[x.value]);
else return;e.preventDefault()
}}),o(`kbd`,{children:`Esc`})]}),o(`div`,{id:`commands`,ref:S,role:`listbox`,"aria-label":f(`commands.title`),class:`found`,children:[D.map(({group:e,rows:t})=>o(`div`,{role:`group`,"aria-labelledby":`group-${e}`,children:[o(`p`,{id:`group-${e}`,class:`group`,children:e===`here`?f(`commands.here`,{name:_}):f(`commands.${e}`)}),t.map(e=>{let t=O.indexOf(e)
,{icon:n,key:r,label:i,detail:a}=e
;return o(`div`,{id:`command-${t}`,class:`command`,role:`option`,tabIndex:-1,"aria-selected":t===x.value,onPointerMove:()=>x.value=t,onClick:()=>k(e),children:[o(n,{}),o(`span`,{class:`grow cut`,dir:`auto`,children:[i,` `,a&&o(`span`,{class:`soft small-text`,children:a})]}),r&&o(`kbd`,{children:p(r)})]},t)})]},e)),O.length===0&&o(`p`,{class:`group`,children:f(`commands.none`)})]}),o(`p`,{class:`how`,children:[o(`span`,{children:[o(`kbd`,{children:`↑`}),` `,o(`kbd`,{children:`↓`}),` `,f(`commands.choose`)]}),o(`span`,{children:[o(`kbd`,{children:`Enter`}),` `,f(`commands.do`)]})]})]})}
export{_ as Palette};