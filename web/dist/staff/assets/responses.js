const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./responses-Effects.js`,`./shared.js`,`./shared.css`,`./macros.js`,`./talk.js`,`./talk.css`,`./i18n.js`,`./articles-Articles.js`,`./Articles.css`]))=>i.map(i=>d[i])
;import{A,At as x,B as ae,Br as D,Dr as N,E as a,En as F,H,Jn as c,Kn as l,Kr as u,Mt as ee,Pr as d,Qr as f,Rr as e,Vn as m,b,dr as g,ei as te,gr as _,jn as v,lt as y,mr as h,ni as t,ot as S,qr as C,qt as ne,ti as re,tn as ie,tt as n,ur as w,vr as oe,vt as T,x as se,yn as E,yr as r,yt as O}from"./shared.js";import{n as k,r as p}from"./macros.js";import{t as j}from"./i18n.js";import{a as M,i,n as P,o,r as I,t as L}from"./PlaceholderButtons.js";import{a as R,i as z,n as B,r as V,t as s}from"./classPrivateFieldGet2.js";var U=n(async()=>(await d(async()=>{let{Effects:e}=await import(`./responses-Effects.js`)
;return{Effects:e}},__vite__mapDeps([0,1,2,3,4,5,6]),import.meta.url)).Effects)
,W=[`ar`,`de`,`en`,`es`,`fr`,`it`,`ja`,`nl`,`pl`,`pt`,`tr`,`zh`]
;function G({wording:e,onChange:t}){let n=(n,r)=>t({text:{...e.text,[n]:r}})
;return E(re,{children:[Object.entries(e.text).map(([e,t])=>E(ce,{code:e,template:t,onChange:t=>n(e,t)},e)),E(`div`,{class:`row wraps`,children:[E(`select`,{class:`field`,"aria-label":j(`language.add`),value:``,onChange:({currentTarget:e})=>e.value&&n(e.value,``),children:[E(`option`,{value:``,children:j(`language.add`)}),W.filter(t=>!(t in e.text)).map(e=>E(`option`,{value:e,children:N(e)},e))]}),E(`p`,{class:`soft small-text grow`,children:j(`placeholder.help`,{name:P(`nick`)})})]}),E(U,{effects:e.effects??{},onChange:n=>t({effects:{...e.effects,...n}})}),E(`div`,{class:`pair`,children:[E(O,{label:j(`shortcut`),hint:j(`shortcut.hint`),value:e.shortcut??``,onInput:({currentTarget:e})=>t({shortcut:e.value})}),E(O,{label:j(`category`),hint:j(`optional`),value:e.category??``,onInput:({currentTarget:e})=>t({category:e.value})})]}),E(le,{wording:e,onChange:t})]})}
function ce({code:e,template:t,onChange:n}){let r=f()
,[a]=o(t)
;return E(`div`,{children:[E(O,{id:r,lines:4,label:e?j(`text.in`,{language:N(e)}):j(`text`),value:i(t),error:a&&j(`placeholder.unknown`,{text:a}),onInput:({currentTarget:e})=>n(M(e.value))}),E(L,{id:r})]})}
function le({wording:{units:e=[]},onChange:t}){let n=new Map(F.value?.units.map(({unit:e,title:t})=>[e,t]))
,r=[...new Set([...n.keys(),...e])]
;return r.length<2&&(l.value||e.length>0)?null:E(`fieldset`,{children:[E(`legend`,{children:[E(`b`,{children:j(`units`)}),` `,l.value&&E(`span`,{class:`soft`,children:j(`units.all`)})]}),E(`div`,{class:`row wraps`,children:r.map(r=>E(`label`,{class:`row`,children:[E(`input`,{type:`checkbox`,checked:e.includes(r),onChange:()=>(n=>t({units:e.includes(n)?e.filter(e=>e!==n):[...e,n]}))(r)}),n.get(r)||r]},r))})]})}
var ue=6
;function K(e){if(!(e instanceof g))throw e;return e.code===`malformed_field`?oe(y(e.message)):S(e.details)}
var q=e=>JSON.stringify(e&&[e.shortcut,e.category,e.units,Object.entries(e.text).sort(),p(e.effects)])
,J=new WeakMap
,Y=new WeakSet
,de=class{constructor(e){R(this,Y),z(this,J,void 0),this.entries=u(null),this.drafts=u(new Map),B(J,this,new w(`sessionStorage`,`holdfast.responses.${e}.`)),this.drafts.value=new Map(s(J,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(t=>t.name===e)}
setDraft(e,t){let n=new Map(this.drafts.value)
;t?n.set(e,t):n.delete(e),s(J,this).set(`drafts`,[...n]),this.drafts.value=n
}
async load(){let e=await m(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(e,t,n){for(let r=0
;;r+=1)try{await this.load();
let r=q(this.entry(e)?.wording??null)
;return r===q(n)||r===q(t)&&(await V(Y,this,et).call(this,e,n),!0)}catch(e){if(!(e instanceof g&&(e.retryable||e.code===`version_conflict`))||r+1>=ue)throw e;await _(h(r))
}}
}
;async function et(e,t){let{version:n,responses:r}=this.entries.value??{version:0,responses:[]}
,N={query:{name:e},header:{"If-Match":String(n)}}
,{version:a}=await(t?m(`PUT /v1/responses/entries`,{...N,body:t}):m(`DELETE /v1/responses/entries`,N))
,F=t?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:t}]:[]
;this.entries.value={version:a,responses:[...r.filter(t=>t.name!==e),...F]}
}
var tt=({shortcut:e,category:t,units:n,text:r,effects:N})=>({shortcut:e?.trim().replace(/^\//,``)||null,category:t?.trim()||null,units:n,text:Object.fromEntries(Object.entries(r).filter(([,e])=>e.trim())),effects:N})
,nt=()=>({shortcut:null,category:null,units:F.value?.units.map(({unit:e})=>e)??[],text:{"":``}})
;async function rt({library:e,name:t,open:n,saved:r},N,a){if(a&&Object.keys(a.text).length===0&&p(a.effects).length===0)return j(`text.needed`);if(a&&!a.units?.length&&!l.value)return j(`units.needed`);let F=t===``?N.name.trim():t
;if(await e.change(F,N.from,a))return e.setDraft(t,null),r.value=F,n.value===t&&(n.value=a&&F),``;if(t===``)return j(`name.taken`,{name:F});let H=e.entry(t)?.wording??null
;return e.setDraft(t,{...N,from:H}),H?j(`changed`,{text:Object.values(H.text).map(I).join(` · `)}):j(`deleted`)}
function it(e){let{library:t,name:n,open:r,saved:N}=e
,[a,F]=[t.entry(n),t.drafts.value.get(n)]
,H=F??{name:n,wording:a?.wording??nt(),from:a?.wording??null}
,[c,l,u]=[D(``),D(!1),D(!1)]
,d=e=>{c.value=``,N.value=null,t.setDraft(n,e)
}
,f=async t=>{l.value||=(l.value=!0,c.value=await rt(e,H,t).catch(K),!1)
}
,A=()=>{u.value&&f(null),u.value=!u.value
}
,m=a?.editable===!1
;return E(`form`,{"aria-busy":l,onSubmit:e=>{e.preventDefault(),f(tt(H.wording))
},children:[E(`div`,{class:`row`,children:[E(`h2`,{class:`grow cut`,dir:`auto`,children:n||j(`new`)}),a?.has_content&&E(`span`,{class:`chip`,children:[E(ne,{}),j(`content`)]}),a?.file&&E(`span`,{class:`chip`,children:[E(x,{}),a.file]}),E(T,{bare:!0,icon:ee,iconLabel:j(`back`),onClick:()=>{r.value=null
}})]}),E(`fieldset`,{disabled:m||l.value,children:[n===``&&E(O,{label:j(`name`),required:!0,value:H.name,onInput:({currentTarget:e})=>d({...H,name:e.value})}),E(G,{wording:H.wording,onChange:e=>d({...H,wording:{...H.wording,...e}})})]}),c.value&&E(`p`,{class:`refusal`,role:`alert`,children:c}),m?E(`p`,{class:`soft`,children:j(`foreign`)}):E(`div`,{class:`row wraps`,children:[E(T,{primary:!0,type:`submit`,children:j(`save`)}),F&&E(T,{bare:!0,onClick:()=>d(null),children:j(`discard`)}),E(`span`,{class:`grow soft`,role:`status`,children:N.value===n&&j(`saved`)}),a&&E(T,{bare:!u.value,onClick:A,children:j(u.value?`delete.sure`:`delete`)})]})]})}
var X=n(async()=>(await d(async()=>{let{Articles:e}=await import(`./articles-Articles.js`)
;return{Articles:e}},__vite__mapDeps([7,1,2,4,3,5,8]),import.meta.url)).Articles)
,Z=()=>se.value.tab===`articles`
;function at({user:e}){let t=C(()=>new de(e.agent),[])
,n=D([...t.drafts.peek().keys()].at(-1)??null)
,r=D(null)
,N=D(``)
,a=async()=>{await v(),N.value=await t.load().then(()=>``,K)
}
,F=C(()=>new A(e,{store:new w(`sessionStorage`,`holdfast.responses.`),onFrame:()=>{},onConnect:()=>void a()}),[])
;if(te(()=>(F.start(),()=>F.stop()),[]),Z())return E(H,{page:`responses`,socket:F,children:E(X,{tabs:E(Q,{})})});let c=t.entries.value
;return E(H,{page:`responses`,socket:F,status:c&&E(`span`,{children:j(`version`,{version:c.version})}),children:E(`main`,{class:`library ${n.value===null?``:`edits`}`,children:[E(`h1`,{class:`unseen`,children:j(`title`)}),c?E(ct,{library:t,open:n}):E(`p`,{class:`empty`,role:`alert`,children:N}),E(`div`,{class:`leaf`,children:c&&(n.value===null?E(`p`,{class:`empty`,children:j(`choose`)}):E(it,{library:t,name:n.value,open:n,saved:r},n.value))})]})})}
function Q(){let e=(e,t)=>E(`button`,{type:`button`,"aria-pressed":Z()===(e!==``),onClick:()=>b({tab:e},{step:!0}),children:t})
;return E(`div`,{class:`library-tabs`,children:[e(``,j(`title`)),e(`articles`,j(`articles`))]})}
var ot=({name:e,wording:t})=>a([e,`/${t.shortcut??``}`,t.category,...Object.values(t.text)].join(` `))
,st=(e,t)=>(e.wording.category??``).localeCompare(t.wording.category??``)||e.name.localeCompare(t.name)
;function ct({library:e,open:t}){let n=D(``)
,r=a(n.value)
,N=(e.entries.value?.responses??[]).filter(e=>ot(e).includes(r)).sort(st)
;return E(`div`,{class:`entries`,children:[E(Q,{}),E(`div`,{class:`row`,children:[E(`input`,{type:`search`,class:`field`,"aria-label":j(`find`),placeholder:j(`find`),onInput:({currentTarget:e})=>{n.value=e.value
}}),E(T,{icon:ie,onClick:()=>{t.value=``
},children:j(`new`)})]}),N.length===0&&E(`p`,{class:`empty`,children:j(`none`)}),E(`ul`,{children:N.map(({name:n,wording:r})=>E(`li`,{children:E(`button`,{type:`button`,"aria-current":t.value===n||void 0,onClick:()=>{t.value=n
},children:[E(`span`,{class:`row`,children:[E(`b`,{class:`cut`,dir:`auto`,children:n}),r.shortcut&&E(`kbd`,{children:[`/`,r.shortcut]}),E(`span`,{class:`grow`}),E(`span`,{class:`soft small-text cut`,children:e.drafts.value.has(n)?j(`unsaved`):r.category})]}),E(`span`,{class:`soft cut`,dir:`auto`,children:I(r.text[``]??r.text.en??Object.values(r.text)[0]??``)}),r.effects&&E(`span`,{class:`soft small-text cut`,children:p(r.effects).map(k).join(` · `)})]})},n))})]})}
var $=document.getElementById(`page`)
;await e(navigator.languages,r),$&&t(E(function(){let e=c.value
;return e?E(at,{user:e},e.agent):E(ae,{})},{}),$);
