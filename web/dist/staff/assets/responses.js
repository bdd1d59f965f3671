const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./responses-Effects.js`,`./shared.js`,`./shared.css`,`./macros.js`,`./talk.js`,`./talk.css`,`./name.js`,`./i18n.js`,`./library.js`,`./classPrivateFieldGet2.js`,`./articles-Articles.js`,`./Articles.css`]))=>i.map(i=>d[i])
;import{C,En as i,Er as e,Et as T,Gr as t,J,Ln as P,Lt as s,Nn as c,Pr as l,Qn as u,R,S,Tt as p,Vr as m,X,_r as g,ai as _,ci as v,cn as y,ei as b,en as x,er as f,k,li as n,lt as r,qr as E,si as D,zt as O}from"./shared.js";import{n as ee,r as w}from"./macros.js";import{t as A}from"./i18n.js";import{a,i as M,n as N,o,r as F,t as I}from"./PlaceholderButtons.js";import{n as L,t as d}from"./library.js";var z=r(async()=>(await m(async()=>{let{Effects:e}=await import(`./responses-Effects.js`)
;return{Effects:e}},__vite__mapDeps([0,1,2,3,4,5,6,7,8,9]),import.meta.url)).Effects)
,B=[`ar`,`de`,`en`,`es`,`fr`,`it`,`ja`,`nl`,`pl`,`pt`,`tr`,`zh`]
;function V({wording:e,onChange:t}){let n=(n,r)=>t({text:{...e.text,[n]:r}})
;return i(v,{children:[Object.entries(e.text).map(([e,t])=>i(H,{code:e,template:t,onChange:t=>n(e,t)},e)),i(`div`,{class:`row wraps`,children:[i(`select`,{class:`field`,"aria-label":A(`language.add`),value:``,onChange:({currentTarget:e})=>e.value&&n(e.value,``),children:[i(`option`,{value:``,children:A(`language.add`)}),B.filter(t=>!(t in e.text)).map(e=>i(`option`,{value:e,children:l(e)},e))]}),i(`p`,{class:`soft small-text grow`,children:A(`placeholder.help`,{name:N(`nick`)})})]}),i(z,{effects:e.effects??{},onChange:n=>t({effects:{...e.effects,...n}})}),i(`div`,{class:`pair`,children:[i(T,{label:A(`shortcut`),hint:A(`shortcut.hint`),value:e.shortcut??``,onInput:({currentTarget:e})=>t({shortcut:e.value})}),i(T,{label:A(`category`),hint:A(`optional`),value:e.category??``,onInput:({currentTarget:e})=>t({category:e.value})})]}),i(U,{wording:e,onChange:t})]})}
function H({code:e,template:t,onChange:n}){let r=_()
,[J]=o(t)
;return i(`div`,{children:[i(T,{id:r,lines:4,label:e?A(`text.in`,{language:l(e)}):A(`text`),value:M(t),error:J&&A(`placeholder.unknown`,{text:J}),onInput:({currentTarget:e})=>n(a(e.value))}),i(I,{id:r})]})}
function U({wording:{units:e=[]},onChange:t}){let n=new Map(c.value?.units.map(({unit:e,title:t})=>[e,t]))
;return i(`fieldset`,{children:[i(`legend`,{children:[i(`b`,{children:A(`units`)}),` `,u.value&&i(`span`,{class:`soft`,children:A(`units.all`)})]}),i(`div`,{class:`row wraps`,children:[...new Set([...n.keys(),...e])].map(r=>i(`label`,{class:`row`,children:[i(`input`,{type:`checkbox`,checked:e.includes(r),onChange:()=>(n=>t({units:e.includes(n)?e.filter(e=>e!==n):[...e,n]}))(r)}),n.get(r)||r]},r))})]})}
var W=({shortcut:e,category:t,units:n,text:r,effects:i})=>({shortcut:e?.trim().replace(/^\//,``)||null,category:t?.trim()||null,units:n,text:Object.fromEntries(Object.entries(r).filter(([,e])=>e.trim())),effects:i})
,G=()=>({shortcut:null,category:null,units:c.value?.units.map(({unit:e})=>e)??[],text:{"":``}})
;async function K({library:e,name:t,open:n,saved:r},i,J){if(J&&Object.keys(J.text).length===0&&w(J.effects).length===0)return A(`text.needed`);if(J&&!J.units?.length&&!u.value)return A(`units.needed`);let P=t===``?i.name.trim():t
;if(await e.change(P,i.from,J))return e.keep(t,null),r.value=P,n.value===t&&(n.value=J&&P),``;if(t===``)return A(`name.taken`,{name:P});let s=e.entry(t)?.wording??null
;return e.keep(t,{...i,from:s}),s?A(`changed`,{text:Object.values(s.text).map(F).join(` · `)}):A(`deleted`)}
function q(e){let{library:t,name:n,open:r,saved:J}=e
,[P,c]=[t.entry(n),t.drafts.value.get(n)]
,l=c??{name:n,wording:P?.wording??G(),from:P?.wording??null}
,[u,R,S]=[E(``),E(!1),E(!1)]
,m=e=>{u.value=``,J.value=null,t.keep(n,e)
}
,X=async t=>{R.value||=(R.value=!0,u.value=await K(e,l,t).catch(L),!1)
}
,g=()=>{S.value&&X(null),S.value=!S.value
}
,_=P?.editable===!1
;return i(`form`,{"aria-busy":R,onSubmit:e=>{e.preventDefault(),X(W(l.wording))
},children:[i(`div`,{class:`row`,children:[i(`h2`,{class:`grow cut`,dir:`auto`,children:n||A(`new`)}),P?.has_content&&i(`span`,{class:`chip`,children:[i(x,{}),A(`content`)]}),P?.file&&i(`span`,{class:`chip`,children:[i(s,{}),P.file]}),i(p,{bare:!0,icon:O,iconLabel:A(`back`),onClick:()=>{r.value=null
}})]}),i(`fieldset`,{disabled:_||R.value,children:[n===``&&i(T,{label:A(`name`),required:!0,value:l.name,onInput:({currentTarget:e})=>m({...l,name:e.value})}),i(V,{wording:l.wording,onChange:e=>m({...l,wording:{...l.wording,...e}})})]}),u.value&&i(`p`,{class:`refusal`,role:`alert`,children:u}),_?i(`p`,{class:`soft`,children:A(`foreign`)}):i(`div`,{class:`row wraps`,children:[i(p,{primary:!0,type:`submit`,children:A(`save`)}),c&&i(p,{bare:!0,onClick:()=>m(null),children:A(`discard`)}),i(`span`,{class:`grow soft`,role:`status`,children:J.value===n&&A(`saved`)}),P&&i(p,{bare:!S.value,onClick:g,children:A(S.value?`delete.sure`:`delete`)})]})]})}
var j=r(async()=>(await m(async()=>{let{Articles:e}=await import(`./articles-Articles.js`)
;return{Articles:e}},__vite__mapDeps([10,1,2,4,3,5,11]),import.meta.url)).Articles)
,Y=()=>C.value.tab===`articles`
;function h({who:e}){let t=b(()=>new d(e.agent),[])
,n=E([...t.drafts.peek().keys()].at(-1)??null)
,r=E(null)
,J=E(``)
,s=async()=>{await P(),J.value=await t.load().then(()=>``,L)
}
,c=b(()=>new R(e,{store:new g(`sessionStorage`,`holdfast.responses.`),onFrame:()=>{},onConnect:()=>void s()}),[])
;if(D(()=>(c.start(),()=>c.stop()),[]),Y())return i(X,{page:`responses`,socket:c,children:i(j,{tabs:i(Z,{})})});let l=t.entries.value
;return i(X,{page:`responses`,socket:c,status:l&&i(`span`,{children:A(`version`,{version:l.version})}),children:i(`main`,{class:`library ${n.value===null?``:`edits`}`,children:[i(`h1`,{class:`unseen`,children:A(`title`)}),l?i(ne,{library:t,open:n}):i(`p`,{class:`empty`,role:`alert`,children:J}),i(`div`,{class:`leaf`,children:l&&(n.value===null?i(`p`,{class:`empty`,children:A(`choose`)}):i(q,{library:t,name:n.value,open:n,saved:r},n.value))})]})})}
function Z(){let e=(e,t)=>i(`button`,{type:`button`,"aria-pressed":Y()===(e!==``),onClick:()=>S({tab:e},{step:!0}),children:t})
;return i(`div`,{class:`library-tabs`,children:[e(``,A(`title`)),e(`articles`,A(`articles`))]})}
var Q=({name:e,wording:t})=>k([e,`/${t.shortcut??``}`,t.category,...Object.values(t.text)].join(` `))
,te=(e,t)=>(e.wording.category??``).localeCompare(t.wording.category??``)||e.name.localeCompare(t.name)
;function ne({library:e,open:t}){let n=E(``)
,r=k(n.value)
,J=(e.entries.value?.responses??[]).filter(e=>Q(e).includes(r)).sort(te)
;return i(`div`,{class:`entries`,children:[i(Z,{}),i(`div`,{class:`row`,children:[i(`input`,{type:`search`,class:`field`,"aria-label":A(`find`),placeholder:A(`find`),onInput:({currentTarget:e})=>{n.value=e.value
}}),i(p,{icon:y,onClick:()=>{t.value=``
},children:A(`new`)})]}),J.length===0&&i(`p`,{class:`empty`,children:A(`none`)}),i(`ul`,{children:J.map(({name:n,wording:r})=>i(`li`,{children:i(`button`,{type:`button`,"aria-current":t.value===n||void 0,onClick:()=>{t.value=n
},children:[i(`span`,{class:`row`,children:[i(`b`,{class:`cut`,dir:`auto`,children:n}),r.shortcut&&i(`kbd`,{children:[`/`,r.shortcut]}),i(`span`,{class:`grow`}),i(`span`,{class:`soft small-text cut`,children:e.drafts.value.has(n)?A(`unsaved`):r.category})]}),i(`span`,{class:`soft cut`,dir:`auto`,children:F(r.text[``]??r.text.en??Object.values(r.text)[0]??``)}),r.effects&&i(`span`,{class:`soft small-text cut`,children:w(r.effects).map(ee).join(` · `)})]})},n))})]})}
var $=document.getElementById(`page`)
;await t(navigator.languages,e),$&&n(i(function(){let e=f.value
;return e?i(h,{who:e},e.agent):i(J,{})},{}),$);
