import{Br as e,E,Qt as c,T,in as i,mt as a,yn as o}from"./shared.js";import{t}from"./contacts.js";import{n,t as l}from"./labels.js";import{Y as u,Z as d}from"./work.js";var f=[`here`,`self`,`others`,`contacts`]
,p={all:8,found:12}
;function m({all:m,customer:h,onContact:g,onClose:_}){let v=e(``)
,{contacts:y}=t(v.value)
,b=y.map(e=>({group:`contacts`,label:n(e),detail:l(e),icon:c,run:()=>g(e)}))
,x=[...function(e,c){let T=E(c).split(/\s+/).filter(Boolean)
;return e.filter(({label:e})=>{let c=E(e).split(/[^\p{L}\p{N}]+/u)
;return T.every(e=>c.some(E=>E.startsWith(e)))})}(m,v.value),...b]
,S=d(`commands.findContacts`)
,C=f.map(e=>({group:e,rows:x.filter(E=>E.group===e).slice(0,v.value?p.found:p.all)})).filter(({rows:e})=>e.length)
,w=C.flatMap(e=>e.rows)
,r=e=>{e&&(_(),setTimeout(e.run))
}
,s=T({id:`commands`,count:w.length,onPick:e=>r(w[e]),followsPointer:!0})
;return o(a,{label:d(`commands.title`),class:`palette`,onClose:_,children:[o(`div`,{class:`ask`,children:[o(i,{}),o(`input`,{class:`grow`,role:`combobox`,"aria-expanded":`true`,"aria-controls":`commands`,"aria-activedescendant":s.activeId,"aria-label":S,placeholder:S,onInput:({currentTarget:e})=>{v.value=e.value,s.moveTo(0)
},onKeyDown:s.onKey}),o(`kbd`,{children:`Esc`})]}),o(`div`,{id:`commands`,role:`listbox`,"aria-label":d(`commands.title`),class:`found`,children:[C.map(({group:e,rows:E})=>o(`div`,{role:`group`,"aria-labelledby":`group-${e}`,children:[o(`p`,{id:`group-${e}`,class:`group`,children:e===`here`?d(`commands.here`,{name:h}):d(`commands.${e}`)}),E.map(e=>{let E=w.indexOf(e)
,{icon:c,key:T,label:i,detail:a}=e
;return o(`div`,{class:`command`,...s.option(E),children:[o(c,{}),o(`span`,{class:`grow cut`,dir:`auto`,children:[i,` `,a&&o(`span`,{class:`soft small-text`,children:a})]}),T&&o(`kbd`,{children:u(T)})]},E)})]},e)),w.length===0&&o(`p`,{class:`group`,children:d(`commands.none`)})]}),o(`p`,{class:`how`,children:[o(`span`,{children:[o(`kbd`,{children:`↑`}),` `,o(`kbd`,{children:`↓`}),` `,d(`commands.choose`)]}),o(`span`,{children:[o(`kbd`,{children:`Enter`}),` `,d(`commands.do`)]})]})]})}
export{m as Palette};