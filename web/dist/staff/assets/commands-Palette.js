import{Ht as e,Ir as t,Jt as n,Mr as r,S as i,Sr as a,_n as o,at as s,ln as c}from"./shared.js";import{t as l}from"./contacts.js";import{n as u,t as d}from"./labels.js";import{D as f,T as p}from"./work.js";var m=[`here`,`self`,`others`,`contacts`]
,h={all:8,found:12}
;function g(e,t){let n=i(t).split(/\s+/).filter(Boolean)
;return e.filter(({label:e})=>{let t=i(e).split(/[^\p{L}\p{N}]+/u)
;return n.every(e=>t.some(t=>t.startsWith(e)))})}
function _({all:i,customer:_,onContact:v,onClose:y}){let b=a(``)
,x=a(0)
,S=r(null)
,{contacts:C}=l(o()?b.value:``)
,w=C.map(t=>({group:`contacts`,label:u(t),detail:d(t),icon:e,run:()=>v(t)}))
,T=[...g(i,b.value),...w]
,E=f(o()?`commands.findContacts`:`commands.find`)
,D=m.map(e=>({group:e,rows:T.filter(t=>t.group===e).slice(0,b.value?h.found:h.all)})).filter(({rows:e})=>e.length)
,O=D.flatMap(e=>e.rows)
,k=e=>{e&&(y(),setTimeout(e.run))
}
;return t(()=>S.current?.querySelector(`[aria-selected="true"]`)?.scrollIntoView({block:`nearest`}),[x.value]),c(s,{label:f(`commands.title`),class:`palette`,onClose:y,children:[c(`div`,{class:`ask`,children:[c(n,{}),c(`input`,{class:`grow`,role:`combobox`,"aria-expanded":`true`,"aria-controls":`commands`,"aria-activedescendant":O.length?`command-${x.value}`:void 0,"aria-label":E,placeholder:E,onInput:({currentTarget:e})=>{b.value=e.value,x.value=0
},onKeyDown:e=>{let t={ArrowDown:1,ArrowUp:-1}[e.key]
;if(t)x.value=(x.value+t+O.length)%Math.max(1,O.length);
else if(e.key===`Enter`&&!e.isComposing)k(O[x.value]);
else return;e.preventDefault()
}}),c(`kbd`,{children:`Esc`})]}),c(`div`,{id:`commands`,ref:S,role:`listbox`,"aria-label":f(`commands.title`),class:`found`,children:[D.map(({group:e,rows:t})=>c(`div`,{role:`group`,"aria-labelledby":`group-${e}`,children:[c(`p`,{id:`group-${e}`,class:`group`,children:e===`here`?f(`commands.here`,{name:_}):f(`commands.${e}`)}),t.map(e=>{let t=O.indexOf(e)
,{icon:n,key:r,label:i,detail:a}=e
;return c(`div`,{id:`command-${t}`,class:`command`,role:`option`,tabIndex:-1,"aria-selected":t===x.value,onPointerMove:()=>x.value=t,onClick:()=>k(e),children:[c(n,{}),c(`span`,{class:`grow cut`,dir:`auto`,children:[i,` `,a&&c(`span`,{class:`soft small-text`,children:a})]}),r&&c(`kbd`,{children:p(r)})]},t)})]},e)),O.length===0&&c(`p`,{class:`group`,children:f(`commands.none`)})]}),c(`p`,{class:`how`,children:[c(`span`,{children:[c(`kbd`,{children:`↑`}),` `,c(`kbd`,{children:`↓`}),` `,f(`commands.choose`)]}),c(`span`,{children:[c(`kbd`,{children:`Enter`}),` `,f(`commands.do`)]})]})]})}
export{_ as Palette};