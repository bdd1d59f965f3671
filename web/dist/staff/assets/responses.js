const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./responses-Effects.js`,`./shared.js`,`./shared.css`,`./macros.js`,`./talk.js`,`./talk.css`,`./name.js`,`./i18n.js`,`./library.js`,`./articles-Articles.js`,`./Articles.css`]))=>i.map(i=>d[i])
;import{C as e,En as t,Et as n,Fn as r,Ir as i,J as a,Lt as o,Nn as s,Or as c,R as l,S as u,Tt as d,Ur as f,X as p,Yr as m,cn as h,di as g,en as _,er as v,k as y,li as b,lt as x,ni as S,nr as C,qr as w,si as T,ui as E,yr as D,zn as O,zt as ee}from"./shared.js";import{n as k,r as A}from"./macros.js";import{t as j}from"./i18n.js";import{a as M,i as N,n as P,o as F,r as I,t as L}from"./PlaceholderButtons.js";import{n as R,t as z}from"./library.js";var B=x(async()=>(await f(async()=>{let{Effects:e}=await import(`./responses-Effects.js`)
;return{Effects:e}},__vite__mapDeps([0,1,2,3,4,5,6,7,8]),import.meta.url)).Effects)
,V=[`ar`,`de`,`en`,`es`,`fr`,`it`,`ja`,`nl`,`pl`,`pt`,`tr`,`zh`]
;function H({wording:e,onChange:a}){let o=(t,n)=>a({text:{...e.text,[t]:n}})
;return t(E,{children:[Object.entries(e.text).map(([e,n])=>t(U,{code:e,template:n,onChange:t=>o(e,t)},e)),t(`div`,{class:`row wraps`,children:[t(`select`,{class:`field`,"aria-label":j(`language.add`),value:``,onChange:({currentTarget:e})=>e.value&&o(e.value,``),children:[t(`option`,{value:``,children:j(`language.add`)}),V.filter(t=>!(t in e.text)).map(e=>t(`option`,{value:e,children:i(e)},e))]}),t(`p`,{class:`soft small-text grow`,children:j(`placeholder.help`,{name:P(`nick`)})})]}),r()&&t(B,{effects:e.effects??{},onChange:t=>a({effects:{...e.effects,...t}})}),t(`div`,{class:`pair`,children:[t(n,{label:j(`shortcut`),hint:j(`shortcut.hint`),value:e.shortcut??``,onInput:({currentTarget:e})=>a({shortcut:e.value})}),t(n,{label:j(`category`),hint:j(`optional`),value:e.category??``,onInput:({currentTarget:e})=>a({category:e.value})})]}),t(W,{wording:e,onChange:a})]})}
function U({code:e,template:r,onChange:a}){let o=T()
,[s]=F(r)
;return t(`div`,{children:[t(n,{id:o,lines:4,label:e?j(`text.in`,{language:i(e)}):j(`text`),value:N(r),error:s&&j(`placeholder.unknown`,{text:s}),onInput:({currentTarget:e})=>a(M(e.value))}),t(L,{id:o})]})}
function W({wording:{units:e=[]},onChange:n}){let r=new Map(s.value?.units.map(({unit:e,title:t})=>[e,t]))
,i=t=>n({units:e.includes(t)?e.filter(e=>e!==t):[...e,t]})
;return t(`fieldset`,{children:[t(`legend`,{children:[t(`b`,{children:j(`units`)}),` `,v.value&&t(`span`,{class:`soft`,children:j(`units.all`)})]}),t(`div`,{class:`row wraps`,children:[...new Set([...r.keys(),...e])].map(n=>t(`label`,{class:`row`,children:[t(`input`,{type:`checkbox`,checked:e.includes(n),onChange:()=>i(n)}),r.get(n)||n]},n))})]})}
var G=({shortcut:e,category:t,units:n,text:r,effects:i})=>({shortcut:e?.trim().replace(/^\//,``)||null,category:t?.trim()||null,units:n,text:Object.fromEntries(Object.entries(r).filter(([,e])=>e.trim())),effects:i})
,K=()=>({shortcut:null,category:null,units:s.value?.units.map(({unit:e})=>e)??[],text:{"":``}})
;async function q({library:e,name:t,open:n,saved:r},i,a){if(a&&Object.keys(a.text).length===0&&A(a.effects).length===0)return j(`text.needed`);if(a&&!a.units?.length&&!v.value)return j(`units.needed`);let o=t===``?i.name.trim():t
;if(await e.change(o,i.from,a))return e.keep(t,null),r.value=o,n.value===t&&(n.value=a&&o),``;if(t===``)return j(`name.taken`,{name:o});let s=e.entry(t)?.wording??null
;return e.keep(t,{...i,from:s}),s?j(`changed`,{text:Object.values(s.text).map(I).join(` · `)}):j(`deleted`)}
function J(e){let{library:r,name:i,open:a,saved:s}=e
,[c,l]=[r.entry(i),r.drafts.value.get(i)]
,u=l??{name:i,wording:c?.wording??K(),from:c?.wording??null}
,[f,p,h]=[m(``),m(!1),m(!1)]
,g=e=>{f.value=``,s.value=null,r.keep(i,e)
}
,v=async t=>{p.value||=(p.value=!0,f.value=await q(e,u,t).catch(R),!1)
}
,y=()=>{h.value&&v(null),h.value=!h.value
}
,b=c?.editable===!1
;return t(`form`,{"aria-busy":p,onSubmit:e=>{e.preventDefault(),v(G(u.wording))
},children:[t(`div`,{class:`row`,children:[t(`h2`,{class:`grow cut`,dir:`auto`,children:i||j(`new`)}),c?.has_content&&t(`span`,{class:`chip`,children:[t(_,{}),j(`content`)]}),c?.file&&t(`span`,{class:`chip`,children:[t(o,{}),c.file]}),t(d,{bare:!0,icon:ee,iconLabel:j(`back`),onClick:()=>{a.value=null
}})]}),t(`fieldset`,{disabled:b||p.value,children:[i===``&&t(n,{label:j(`name`),required:!0,value:u.name,onInput:({currentTarget:e})=>g({...u,name:e.value})}),t(H,{wording:u.wording,onChange:e=>g({...u,wording:{...u.wording,...e}})})]}),f.value&&t(`p`,{class:`refusal`,role:`alert`,children:f}),b?t(`p`,{class:`soft`,children:j(`foreign`)}):t(`div`,{class:`row wraps`,children:[t(d,{primary:!0,type:`submit`,children:j(`save`)}),l&&t(d,{bare:!0,onClick:()=>g(null),children:j(`discard`)}),t(`span`,{class:`grow soft`,role:`status`,children:s.value===i&&j(`saved`)}),c&&t(d,{bare:!h.value,onClick:y,children:j(h.value?`delete.sure`:`delete`)})]})]})}
var Y=x(async()=>(await f(async()=>{let{Articles:e}=await import(`./articles-Articles.js`)
;return{Articles:e}},__vite__mapDeps([9,1,2,4,3,5,10]),import.meta.url)).Articles)
,X=()=>e.value.tab===`articles`
;function Z({who:e}){let n=S(()=>new z(e.agent),[])
,r=m([...n.drafts.peek().keys()].at(-1)??null)
,i=m(null)
,a=m(``)
,o=async()=>{await O(),a.value=await n.load().then(()=>``,R)
}
,s=S(()=>new l(e,{store:new D(`sessionStorage`,`holdfast.responses.`),onFrame:()=>{},onConnect:()=>void o()}),[])
;if(b(()=>(s.start(),()=>s.stop()),[]),X())return t(p,{page:`responses`,socket:s,children:t(Y,{tabs:t(Q,{})})});let c=n.entries.value
;return t(p,{page:`responses`,socket:s,status:c&&t(`span`,{children:j(`version`,{version:c.version})}),children:t(`main`,{class:`library ${r.value===null?``:`edits`}`,children:[t(`h1`,{class:`unseen`,children:j(`title`)}),c?t(re,{library:n,open:r}):t(`p`,{class:`empty`,role:`alert`,children:a}),t(`div`,{class:`leaf`,children:c&&(r.value===null?t(`p`,{class:`empty`,children:j(`choose`)}):t(J,{library:n,name:r.value,open:r,saved:i},r.value))})]})})}
function Q(){let e=(e,n)=>t(`button`,{type:`button`,"aria-pressed":X()===(e!==``),onClick:()=>u({tab:e},{step:!0}),children:n})
;return t(`div`,{class:`library-tabs`,children:[e(``,j(`title`)),e(`articles`,j(`articles`))]})}
var te=({name:e,wording:t})=>y([e,`/${t.shortcut??``}`,t.category,...Object.values(t.text)].join(` `))
,ne=(e,t)=>(e.wording.category??``).localeCompare(t.wording.category??``)||e.name.localeCompare(t.name)
;function re({library:e,open:n}){let r=m(``)
,i=y(r.value)
,a=(e.entries.value?.responses??[]).filter(e=>te(e).includes(i)).sort(ne)
;return t(`div`,{class:`entries`,children:[t(Q,{}),t(`div`,{class:`row`,children:[t(`input`,{type:`search`,class:`field`,"aria-label":j(`find`),placeholder:j(`find`),onInput:({currentTarget:e})=>{r.value=e.value
}}),t(d,{icon:h,onClick:()=>{n.value=``
},children:j(`new`)})]}),a.length===0&&t(`p`,{class:`empty`,children:j(`none`)}),t(`ul`,{children:a.map(({name:r,wording:i})=>t(`li`,{children:t(`button`,{type:`button`,"aria-current":n.value===r||void 0,onClick:()=>{n.value=r
},children:[t(`span`,{class:`row`,children:[t(`b`,{class:`cut`,dir:`auto`,children:r}),i.shortcut&&t(`kbd`,{children:[`/`,i.shortcut]}),t(`span`,{class:`grow`}),t(`span`,{class:`soft small-text cut`,children:e.drafts.value.has(r)?j(`unsaved`):i.category})]}),t(`span`,{class:`soft cut`,dir:`auto`,children:I(i.text[``]??i.text.en??Object.values(i.text)[0]??``)}),i.effects&&t(`span`,{class:`soft small-text cut`,children:A(i.effects).map(k).join(` · `)})]})},r))})]})}
var $=document.getElementById(`page`)
;await w(navigator.languages,c),$&&g(t(function(){let e=C.value
;return e?t(Z,{who:e},e.agent):t(a,{})},{}),$);
