import{Br as e,ti as d,yn as s,yt as v}from"./shared.js";import{ct as p}from"./channels.js";import{A as m,S,_,l,ot as c,q as u,t,ut as f}from"./words.js";import{i}from"./catalog.js";import{a}from"./Link.js";import{t as h}from"./Tile.js";import{t as g}from"./NewEntry.js";import{n,r,t as y}from"./providers.js";async function b(e,d,s,v){let p=c({kind:s},`service`,v?.name)
;return v&&!u(v.values.async)&&e.put(v,{...v.values,async:!0}),s===`email`?{...p,since:`${new Date().toISOString().slice(0,16)}:00Z`}:(d(`messaging`).length>0||m.data.peek()?.public_url?.startsWith(`https:`)||e.put({section:`messaging`,name:``,version:_.peek()},{}),p)}
function x(){let m=a()
,_=i(`service`,`messaging`)
,c=e(``)
,x=e(``)
,o=(S(`channel`).anyOf??[]).map(({title:e=``})=>e)
,C=[...new Set([...y,...o])].filter(e=>o.includes(e))
;if(!_)return null;let w=_(`service`)
,T=w.length===1?w[0]:w.find(({name:e})=>e===x.value)
,E={title:t(c.value),values:()=>b(m,_,c.value,T)}
;return s(d,{children:[s(`h2`,{children:r(`add`)}),s(`div`,{class:`admin-choice-tiles`,children:C.map(e=>{let d=n(e)
;return s(h,{icon:p(e),title:t(e),detail:d?r(d):``,onSelect:()=>c.value=e},e)})}),c.value&&s(g,{section:`channel`,preset:E,onClose:()=>c.value=``,children:[w.length>0&&s(v,{label:l(`channel`,[`service`]),required:!0,choices:w.map(({name:e,title:d})=>({value:e,label:d})),emptyLabel:f(`form.choose`),value:T?.name??``,onChange:({currentTarget:e})=>x.value=e.value}),s(`p`,{class:`soft`,children:[r(`service.about`),` `,T&&!u(T.values.async)&&r(`service.async`,{name:T.title})]})]})]})}
export{x as default};