const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./responses-Effects.js`,`./shared.js`,`./shared.css`,`./macros.js`,`./talk.js`,`./talk.css`,`./name.js`,`./i18n.js`,`./library.js`,`./articles-Articles.js`,`./Articles.css`]))=>i.map(i=>d[i])
;import{Bn as e,C as t,En as n,Et as r,In as i,J as a,Jr as o,Lr as s,Lt as c,Pn as l,R as u,S as d,Tt as f,Wr as p,X as m,Xr as h,br as g,ci as _,cn as v,di as y,en as b,fi as ee,k as x,kr as S,lt as C,ri as w,rr as T,tr as E,ui as D,zt as O}from"./shared.js";import{n as k,r as A}from"./macros.js";import{t as j}from"./i18n.js";import{a as M,i as N,n as P,o as F,r as I,t as L}from"./PlaceholderButtons.js";import{n as R,t as z}from"./library.js";var B=C(async()=>(await p(async()=>{let{Effects:e}=await import(`./responses-Effects.js`)
;return{Effects:e}},__vite__mapDeps([0,1,2,3,4,5,6,7,8]),import.meta.url)).Effects)
,V=[`ar`,`de`,`en`,`es`,`fr`,`it`,`ja`,`nl`,`pl`,`pt`,`tr`,`zh`]
;function H({wording:e,onChange:t}){let a=(n,r)=>t({text:{...e.text,[n]:r}})
;return n(y,{children:[Object.entries(e.text).map(([e,t])=>n(U,{code:e,template:t,onChange:t=>a(e,t)},e)),n(`div`,{class:`row wraps`,children:[n(`select`,{class:`field`,"aria-label":j(`language.add`),value:``,onChange:({currentTarget:e})=>e.value&&a(e.value,``),children:[n(`option`,{value:``,children:j(`language.add`)}),V.filter(t=>!(t in e.text)).map(e=>n(`option`,{value:e,children:s(e)},e))]}),n(`p`,{class:`soft small-text grow`,children:j(`placeholder.help`,{name:P(`nick`)})})]}),i()&&n(B,{effects:e.effects??{},onChange:n=>t({effects:{...e.effects,...n}})}),n(`div`,{class:`pair`,children:[n(r,{label:j(`shortcut`),hint:j(`shortcut.hint`),value:e.shortcut??``,onInput:({currentTarget:e})=>t({shortcut:e.value})}),n(r,{label:j(`category`),hint:j(`optional`),value:e.category??``,onInput:({currentTarget:e})=>t({category:e.value})})]}),n(W,{wording:e,onChange:t})]})}
function U({code:e,template:t,onChange:i}){let a=_()
,[o]=F(t)
;return n(`div`,{children:[n(r,{id:a,lines:4,label:e?j(`text.in`,{language:s(e)}):j(`text`),value:N(t),error:o&&j(`placeholder.unknown`,{text:o}),onInput:({currentTarget:e})=>i(M(e.value))}),n(L,{id:a})]})}
function W({wording:{units:e=[]},onChange:t}){let r=new Map(l.value?.units.map(({unit:e,title:t})=>[e,t]))
,i=n=>t({units:e.includes(n)?e.filter(e=>e!==n):[...e,n]})
;return n(`fieldset`,{children:[n(`legend`,{children:[n(`b`,{children:j(`units`)}),` `,E.value&&n(`span`,{class:`soft`,children:j(`units.all`)})]}),n(`div`,{class:`row wraps`,children:[...new Set([...r.keys(),...e])].map(t=>n(`label`,{class:`row`,children:[n(`input`,{type:`checkbox`,checked:e.includes(t),onChange:()=>i(t)}),r.get(t)||t]},t))})]})}
var G=({shortcut:e,category:t,units:n,text:r,effects:i})=>({shortcut:e?.trim().replace(/^\//,``)||null,category:t?.trim()||null,units:n,text:Object.fromEntries(Object.entries(r).filter(([,e])=>e.trim())),effects:i})
,K=()=>({shortcut:null,category:null,units:l.value?.units.map(({unit:e})=>e)??[],text:{"":``}})
;async function q({library:e,name:t,open:n,saved:r},i,a){if(a&&Object.keys(a.text).length===0&&A(a.effects).length===0)return j(`text.needed`);if(a&&!a.units?.length&&!E.value)return j(`units.needed`);let o=t===``?i.name.trim():t
;if(await e.change(o,i.from,a))return e.keep(t,null),r.value=o,n.value===t&&(n.value=a&&o),``;if(t===``)return j(`name.taken`,{name:o});let s=e.entry(t)?.wording??null
;return e.keep(t,{...i,from:s}),s?j(`changed`,{text:Object.values(s.text).map(I).join(` · `)}):j(`deleted`)}
function J(e){let{library:t,name:i,open:a,saved:o}=e
,[s,l]=[t.entry(i),t.drafts.value.get(i)]
,u=l??{name:i,wording:s?.wording??K(),from:s?.wording??null}
,[d,p,m]=[h(``),h(!1),h(!1)]
,g=e=>{d.value=``,o.value=null,t.keep(i,e)
}
,_=async t=>{p.value||=(p.value=!0,d.value=await q(e,u,t).catch(R),!1)
}
,v=()=>{m.value&&_(null),m.value=!m.value
}
,y=s?.editable===!1
;return n(`form`,{"aria-busy":p,onSubmit:e=>{e.preventDefault(),_(G(u.wording))
},children:[n(`div`,{class:`row`,children:[n(`h2`,{class:`grow cut`,dir:`auto`,children:i||j(`new`)}),s?.has_content&&n(`span`,{class:`chip`,children:[n(b,{}),j(`content`)]}),s?.file&&n(`span`,{class:`chip`,children:[n(c,{}),s.file]}),n(f,{bare:!0,icon:O,iconLabel:j(`back`),onClick:()=>{a.value=null
}})]}),n(`fieldset`,{disabled:y||p.value,children:[i===``&&n(r,{label:j(`name`),required:!0,value:u.name,onInput:({currentTarget:e})=>g({...u,name:e.value})}),n(H,{wording:u.wording,onChange:e=>g({...u,wording:{...u.wording,...e}})})]}),d.value&&n(`p`,{class:`refusal`,role:`alert`,children:d}),y?n(`p`,{class:`soft`,children:j(`foreign`)}):n(`div`,{class:`row wraps`,children:[n(f,{primary:!0,type:`submit`,children:j(`save`)}),l&&n(f,{bare:!0,onClick:()=>g(null),children:j(`discard`)}),n(`span`,{class:`grow soft`,role:`status`,children:o.value===i&&j(`saved`)}),s&&n(f,{bare:!m.value,onClick:v,children:j(m.value?`delete.sure`:`delete`)})]})]})}
var Y=C(async()=>(await p(async()=>{let{Articles:e}=await import(`./articles-Articles.js`)
;return{Articles:e}},__vite__mapDeps([9,1,2,4,3,5,10]),import.meta.url)).Articles)
,X=()=>t.value.tab===`articles`
;function Z({who:t}){let r=w(()=>new z(t.agent),[])
,i=h([...r.drafts.peek().keys()].at(-1)??null)
,a=h(null)
,o=h(``)
,s=async()=>{await e(),o.value=await r.load().then(()=>``,R)
}
,c=w(()=>new u(t,{store:new g(`sessionStorage`,`holdfast.responses.`),onFrame:()=>{},onConnect:()=>void s()}),[])
;if(D(()=>(c.start(),()=>c.stop()),[]),X())return n(m,{page:`responses`,socket:c,children:n(Y,{tabs:n(Q,{})})});let l=r.entries.value
;return n(m,{page:`responses`,socket:c,status:l&&n(`span`,{children:j(`version`,{version:l.version})}),children:n(`main`,{class:`library ${i.value===null?``:`edits`}`,children:[n(`h1`,{class:`unseen`,children:j(`title`)}),l?n(re,{library:r,open:i}):n(`p`,{class:`empty`,role:`alert`,children:o}),n(`div`,{class:`leaf`,children:l&&(i.value===null?n(`p`,{class:`empty`,children:j(`choose`)}):n(J,{library:r,name:i.value,open:i,saved:a},i.value))})]})})}
function Q(){let e=(e,t)=>n(`button`,{type:`button`,"aria-pressed":X()===(e!==``),onClick:()=>d({tab:e},{step:!0}),children:t})
;return n(`div`,{class:`library-tabs`,children:[e(``,j(`title`)),e(`articles`,j(`articles`))]})}
var te=({name:e,wording:t})=>x([e,`/${t.shortcut??``}`,t.category,...Object.values(t.text)].join(` `))
,ne=(e,t)=>(e.wording.category??``).localeCompare(t.wording.category??``)||e.name.localeCompare(t.name)
;function re({library:e,open:t}){let r=h(``)
,i=x(r.value)
,a=(e.entries.value?.responses??[]).filter(e=>te(e).includes(i)).sort(ne)
;return n(`div`,{class:`entries`,children:[n(Q,{}),n(`div`,{class:`row`,children:[n(`input`,{type:`search`,class:`field`,"aria-label":j(`find`),placeholder:j(`find`),onInput:({currentTarget:e})=>{r.value=e.value
}}),n(f,{icon:v,onClick:()=>{t.value=``
},children:j(`new`)})]}),a.length===0&&n(`p`,{class:`empty`,children:j(`none`)}),n(`ul`,{children:a.map(({name:r,wording:i})=>n(`li`,{children:n(`button`,{type:`button`,"aria-current":t.value===r||void 0,onClick:()=>{t.value=r
},children:[n(`span`,{class:`row`,children:[n(`b`,{class:`cut`,dir:`auto`,children:r}),i.shortcut&&n(`kbd`,{children:[`/`,i.shortcut]}),n(`span`,{class:`grow`}),n(`span`,{class:`soft small-text cut`,children:e.drafts.value.has(r)?j(`unsaved`):i.category})]}),n(`span`,{class:`soft cut`,dir:`auto`,children:I(i.text[``]??i.text.en??Object.values(i.text)[0]??``)}),i.effects&&n(`span`,{class:`soft small-text cut`,children:A(i.effects).map(k).join(` · `)})]})},r))})]})}
var $=document.getElementById(`page`)
;await o(navigator.languages,S),$&&ee(n(function(){let e=T.value
;return e?n(Z,{who:e},e.agent):n(a,{})},{}),$);
