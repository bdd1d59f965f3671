const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./responses-Effects.js`,`./shared.js`,`./shared.css`,`./macros.js`,`./talk.js`,`./talk.css`,`./name.js`,`./i18n.js`,`./library.js`,`./classPrivateFieldGet2.js`,`./articles-Articles.js`,`./Articles.css`]))=>i.map(i=>d[i])
;import{C as e,En as t,Er as n,Et as r,Gr as i,J as a,Ln as o,Lt as s,Nn as c,Pr as l,Qn as u,R as d,S as f,Tt as p,Vr as m,X as h,_r as g,ai as _,ci as v,cn as ee,ei as y,en as b,er as x,k as S,li as C,lt as w,qr as T,si as E,zt as D}from"./shared.js";import{n as O,r as k}from"./macros.js";import{t as A}from"./i18n.js";import{a as j,i as M,n as N,o as P,r as F,t as I}from"./PlaceholderButtons.js";import{n as L,t as R}from"./library.js";var z=w(async()=>(await m(async()=>{let{Effects:e}=await import(`./responses-Effects.js`)
;return{Effects:e}},__vite__mapDeps([0,1,2,3,4,5,6,7,8,9]),import.meta.url)).Effects)
,B=[`ar`,`de`,`en`,`es`,`fr`,`it`,`ja`,`nl`,`pl`,`pt`,`tr`,`zh`]
;function V({wording:e,onChange:n}){let i=(t,r)=>n({text:{...e.text,[t]:r}})
;return t(v,{children:[Object.entries(e.text).map(([e,n])=>t(H,{code:e,template:n,onChange:t=>i(e,t)},e)),t(`div`,{class:`row wraps`,children:[t(`select`,{class:`field`,"aria-label":A(`language.add`),value:``,onChange:({currentTarget:e})=>e.value&&i(e.value,``),children:[t(`option`,{value:``,children:A(`language.add`)}),B.filter(t=>!(t in e.text)).map(e=>t(`option`,{value:e,children:l(e)},e))]}),t(`p`,{class:`soft small-text grow`,children:A(`placeholder.help`,{name:N(`nick`)})})]}),t(z,{effects:e.effects??{},onChange:t=>n({effects:{...e.effects,...t}})}),t(`div`,{class:`pair`,children:[t(r,{label:A(`shortcut`),hint:A(`shortcut.hint`),value:e.shortcut??``,onInput:({currentTarget:e})=>n({shortcut:e.value})}),t(r,{label:A(`category`),hint:A(`optional`),value:e.category??``,onInput:({currentTarget:e})=>n({category:e.value})})]}),t(U,{wording:e,onChange:n})]})}
function H({code:e,template:n,onChange:i}){let a=_()
,[o]=P(n)
;return t(`div`,{children:[t(r,{id:a,lines:4,label:e?A(`text.in`,{language:l(e)}):A(`text`),value:M(n),error:o&&A(`placeholder.unknown`,{text:o}),onInput:({currentTarget:e})=>i(j(e.value))}),t(I,{id:a})]})}
function U({wording:{units:e=[]},onChange:n}){let r=new Map(c.value?.units.map(({unit:e,title:t})=>[e,t]))
,i=t=>n({units:e.includes(t)?e.filter(e=>e!==t):[...e,t]})
;return t(`fieldset`,{children:[t(`legend`,{children:[t(`b`,{children:A(`units`)}),` `,u.value&&t(`span`,{class:`soft`,children:A(`units.all`)})]}),t(`div`,{class:`row wraps`,children:[...new Set([...r.keys(),...e])].map(n=>t(`label`,{class:`row`,children:[t(`input`,{type:`checkbox`,checked:e.includes(n),onChange:()=>i(n)}),r.get(n)||n]},n))})]})}
var W=({shortcut:e,category:t,units:n,text:r,effects:i})=>({shortcut:e?.trim().replace(/^\//,``)||null,category:t?.trim()||null,units:n,text:Object.fromEntries(Object.entries(r).filter(([,e])=>e.trim())),effects:i})
,G=()=>({shortcut:null,category:null,units:c.value?.units.map(({unit:e})=>e)??[],text:{"":``}})
;async function K({library:e,name:t,open:n,saved:r},i,a){if(a&&Object.keys(a.text).length===0&&k(a.effects).length===0)return A(`text.needed`);if(a&&!a.units?.length&&!u.value)return A(`units.needed`);let o=t===``?i.name.trim():t
;if(await e.change(o,i.from,a))return e.keep(t,null),r.value=o,n.value===t&&(n.value=a&&o),``;if(t===``)return A(`name.taken`,{name:o});let s=e.entry(t)?.wording??null
;return e.keep(t,{...i,from:s}),s?A(`changed`,{text:Object.values(s.text).map(F).join(` · `)}):A(`deleted`)}
function q(e){let{library:n,name:i,open:a,saved:o}=e
,[c,l]=[n.entry(i),n.drafts.value.get(i)]
,u=l??{name:i,wording:c?.wording??G(),from:c?.wording??null}
,[d,f,m]=[T(``),T(!1),T(!1)]
,h=e=>{d.value=``,o.value=null,n.keep(i,e)
}
,g=async t=>{f.value||=(f.value=!0,d.value=await K(e,u,t).catch(L),!1)
}
,_=()=>{m.value&&g(null),m.value=!m.value
}
,v=c?.editable===!1
;return t(`form`,{"aria-busy":f,onSubmit:e=>{e.preventDefault(),g(W(u.wording))
},children:[t(`div`,{class:`row`,children:[t(`h2`,{class:`grow cut`,dir:`auto`,children:i||A(`new`)}),c?.has_content&&t(`span`,{class:`chip`,children:[t(b,{}),A(`content`)]}),c?.file&&t(`span`,{class:`chip`,children:[t(s,{}),c.file]}),t(p,{bare:!0,icon:D,iconLabel:A(`back`),onClick:()=>{a.value=null
}})]}),t(`fieldset`,{disabled:v||f.value,children:[i===``&&t(r,{label:A(`name`),required:!0,value:u.name,onInput:({currentTarget:e})=>h({...u,name:e.value})}),t(V,{wording:u.wording,onChange:e=>h({...u,wording:{...u.wording,...e}})})]}),d.value&&t(`p`,{class:`refusal`,role:`alert`,children:d}),v?t(`p`,{class:`soft`,children:A(`foreign`)}):t(`div`,{class:`row wraps`,children:[t(p,{primary:!0,type:`submit`,children:A(`save`)}),l&&t(p,{bare:!0,onClick:()=>h(null),children:A(`discard`)}),t(`span`,{class:`grow soft`,role:`status`,children:o.value===i&&A(`saved`)}),c&&t(p,{bare:!m.value,onClick:_,children:A(m.value?`delete.sure`:`delete`)})]})]})}
var J=w(async()=>(await m(async()=>{let{Articles:e}=await import(`./articles-Articles.js`)
;return{Articles:e}},__vite__mapDeps([10,1,2,4,3,5,11]),import.meta.url)).Articles)
,Y=()=>e.value.tab===`articles`
;function X({who:e}){let n=y(()=>new R(e.agent),[])
,r=T([...n.drafts.peek().keys()].at(-1)??null)
,i=T(null)
,a=T(``)
,s=async()=>{await o(),a.value=await n.load().then(()=>``,L)
}
,c=y(()=>new d(e,{store:new g(`sessionStorage`,`holdfast.responses.`),onFrame:()=>{},onConnect:()=>void s()}),[])
;if(E(()=>(c.start(),()=>c.stop()),[]),Y())return t(h,{page:`responses`,socket:c,children:t(J,{tabs:t(Z,{})})});let l=n.entries.value
;return t(h,{page:`responses`,socket:c,status:l&&t(`span`,{children:A(`version`,{version:l.version})}),children:t(`main`,{class:`library ${r.value===null?``:`edits`}`,children:[t(`h1`,{class:`unseen`,children:A(`title`)}),l?t(ne,{library:n,open:r}):t(`p`,{class:`empty`,role:`alert`,children:a}),t(`div`,{class:`leaf`,children:l&&(r.value===null?t(`p`,{class:`empty`,children:A(`choose`)}):t(q,{library:n,name:r.value,open:r,saved:i},r.value))})]})})}
function Z(){let e=(e,n)=>t(`button`,{type:`button`,"aria-pressed":Y()===(e!==``),onClick:()=>f({tab:e},{step:!0}),children:n})
;return t(`div`,{class:`library-tabs`,children:[e(``,A(`title`)),e(`articles`,A(`articles`))]})}
var Q=({name:e,wording:t})=>S([e,`/${t.shortcut??``}`,t.category,...Object.values(t.text)].join(` `))
,te=(e,t)=>(e.wording.category??``).localeCompare(t.wording.category??``)||e.name.localeCompare(t.name)
;function ne({library:e,open:n}){let r=T(``)
,i=S(r.value)
,a=(e.entries.value?.responses??[]).filter(e=>Q(e).includes(i)).sort(te)
;return t(`div`,{class:`entries`,children:[t(Z,{}),t(`div`,{class:`row`,children:[t(`input`,{type:`search`,class:`field`,"aria-label":A(`find`),placeholder:A(`find`),onInput:({currentTarget:e})=>{r.value=e.value
}}),t(p,{icon:ee,onClick:()=>{n.value=``
},children:A(`new`)})]}),a.length===0&&t(`p`,{class:`empty`,children:A(`none`)}),t(`ul`,{children:a.map(({name:r,wording:i})=>t(`li`,{children:t(`button`,{type:`button`,"aria-current":n.value===r||void 0,onClick:()=>{n.value=r
},children:[t(`span`,{class:`row`,children:[t(`b`,{class:`cut`,dir:`auto`,children:r}),i.shortcut&&t(`kbd`,{children:[`/`,i.shortcut]}),t(`span`,{class:`grow`}),t(`span`,{class:`soft small-text cut`,children:e.drafts.value.has(r)?A(`unsaved`):i.category})]}),t(`span`,{class:`soft cut`,dir:`auto`,children:F(i.text[``]??i.text.en??Object.values(i.text)[0]??``)}),i.effects&&t(`span`,{class:`soft small-text cut`,children:k(i.effects).map(O).join(` · `)})]})},r))})]})}
var $=document.getElementById(`page`)
;await i(navigator.languages,n),$&&C(t(function(){let e=x.value
;return e?t(X,{who:e},e.agent):t(a,{})},{}),$);
