import{Ct as e,Dr as t,Fr as n,Ir as r,Jn as i,Jr as a,Lt as o,O as s,Or as c,S as l,Tn as u,Vr as d,Zr as f,dr as p,dt as m,er as h,ft as g,ht as _,jn as v,l as y,lt as b,ni as x,on as S,ti as C,ut as w,vr as T,wn as E,wt as D,x as O,yr as k}from"./shared.js";import{E as A,O as j}from"./talk.js";var M=r({title:`Articles`,intro:`Write or import your help articles. Then an admin can switch on the answer bot and agent assist for a service, under Automation.`,choose:`Select an article, or write a new one.`,find:`Find by title`,new:`New article`,back:`Back to the list`,count:{one:`{count} article`,other:`{count} articles`},narrow:`Search to see the other articles.`,more:`and {count} more`,"search.keywords":`Search by keywords`,"search.hybrid":`Search by keywords and meaning`,"search.indexing":`New text is found by keywords until its embeddings are ready`,"search.failing":`The embedding model fails, so search falls back to keywords: {error}`,"search.rejected":`The embedding model rejected a passage of this article.`,id:`ID: {id}`,"field.title":`Title`,"field.text":`Text`,"field.language":`Language`,"field.url":`Public link`,"field.units":`Units`,"field.questions":`Example questions`,"field.internal":`Internal`,optional:`optional`,preview:`Preview`,"questions.hint":`one per line, as customers would ask`,"language.hint":`such as en; empty for all customers`,"units.hint":`none means all`,"internal.long":`Internal: only staff see it, and the bot never uses it`,personal:`Leave out personal data: earlier versions are kept, and erasure does not cover them.`,foreign:`This article is shared with other units. Only an admin can change it.`,conflict:`Someone else has changed or deleted this article. Save again to replace their version, or discard your changes to see it.`,save:`Save`,saved:`Saved. It can be found now.`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,import:`Import`,"import.title":`Import articles`,"import.formats":`Markdown, web pages, spreadsheets with the columns Title and Text, and Zendesk or Intercom exports. You see the changes before they apply.`,"import.files":`Choose files`,"import.folder":`Choose a folder`,"import.chosen":{one:`{count} file`,other:`{count} files`},"import.base":`Address of your help pages`,"import.base.hint":`optional; completes relative links`,"import.overwrite":`Overwrite Internal, units and example questions, even if the files do not set them`,"import.kept":`These stay internal, although their files do not say so`,public:`Public`,masked:`Customers will see a part of the text masked, such as an IBAN. An admin can add an exception to the masks.`,"import.prune":`Remove all articles that are not in these files`,"import.pruneUnits":`Remove all articles of the chosen units that are not in these files`,"import.check":`Show changes`,"import.tooLarge":`The files are larger than 24 MiB in total. Import them in parts. Nothing was changed.`,"import.unreadable":`{name} cannot be read. Nothing was changed.`,working:`Working…`,apply:{one:`Apply {count} change`,other:`Apply {count} changes`},applied:{one:`{count} change is active as version {version}.`,other:`{count} changes are active as version {version}.`},added:`{count} to add`,changed:`{count} to change`,removed:`{count} to remove`,skipped:`{count} skipped`,warning:`Warning: {message}.`,warnings:{one:`{count} warning`,other:`{count} warnings`},same:`There is nothing to change.`,version:`Version {version}`,versions:`Versions`,"versions.none":`There are no versions yet.`,"versions.active":`Active`,"versions.compare":`Compare`,"versions.restore":`Restore version {version}`,"versions.older":`Older`,"versions.newest":`Newest`},{de:()=>n(()=>import(`./articles-de.js`),[],import.meta.url)})
,N=3e5
,P=e=>e.field&&e.detail?k(_(e.detail)):g(e)
,F=e=>O({article:``,view:``,...e},{step:!0})
,I=e=>({"If-Match":String(e)})
,L=()=>i(`GET /v1/knowledge/articles`,{timeoutMs:N})
,R=(e,t)=>i(`GET /v1/knowledge/articles/{article}`,{path:{article:e},query:t?{version:t}:{}})
;function z(e,t){let n=[...e.toLowerCase()].slice(0,30).join(``).match(/[\p{L}\p{N}]+/gu)?.join(`-`)??`article`
,r=n
;for(let e=2
;t.includes(r);e+=1)r=`${n}-${e}`;
return r}
var B=500
,V=[`title`,`text`,`language`,`url`,`units`,`questions`,`internal`]
,H=[`removed`,`changed`,`added`]
;function U({title:t,children:n}){return E(`div`,{class:`row`,children:[E(`h2`,{class:`grow cut`,dir:`auto`,children:t}),n,E(e,{bare:!0,icon:o,iconLabel:M(`back`),onClick:()=>F({})})]})}
var W=({text:e})=>e?E(`p`,{class:`refusal`,role:`alert`,children:e}):null
;function G({label:e,checked:t,onChange:n}){return E(`label`,{class:`row`,children:[E(`input`,{type:`checkbox`,checked:t,onChange:({currentTarget:e})=>n(e.checked)}),e]})}
var K=({units:e,may_share:t})=>t&&e.length>1?[]:e
;function q({list:e,units:t,onChange:n}){let r=[...new Set([...e.units,...t])]
;return r.length<2?null:E(`fieldset`,{children:[E(`legend`,{children:[E(`b`,{children:M(`field.units`)}),` `,e.may_share&&E(`span`,{class:`soft`,children:M(`units.hint`)})]}),E(`div`,{class:`row wraps`,children:r.map(e=>E(G,{label:T(e,v.value?.units.find(t=>t.unit===e)?.title),checked:t.includes(e),onChange:r=>n(r?[...t,e]:t.filter(t=>t!==e))},e))})]})}
function J({title:e,rows:t,open:n}){return t.length===0?null:E(`details`,{class:`article-changes`,open:n,children:[E(`summary`,{children:e}),E(`ul`,{children:[t.slice(0,B).map(([e,t],n)=>E(`li`,{children:[E(`bdi`,{children:e}),` `,E(`span`,{class:`soft`,children:t})]},n)),t.length>B&&E(`li`,{class:`soft`,children:M(`more`,{count:t.length-B})})]})]})}
function Y({result:{changes:e,skipped:t,kept_internal:n,warnings:r=[]}}){let i=e=>V.filter(t=>e.includes(t)).map(e=>M(`field.${e}`))
;return E(x,{children:[E(J,{title:M(`skipped`,{count:t.length}),rows:t.map(({source:e,cause:t})=>[e,k(_(t))]),open:t.some(({error:e})=>e)}),E(J,{title:M(`warnings`,{count:r.length}),rows:r.map(({source:e,message:t})=>[e,k(_(t))]),open:!0}),E(J,{title:M(`import.kept`),rows:n.map(e=>[e,``]),open:!0}),E(J,{title:M(`masked`),rows:e.filter(({masked:e})=>e).map(({title:e})=>[e,``]),open:!0}),H.map(t=>{let n=e.filter(({change:e})=>e===t)
,r=n.map(({title:e,fields:t,internal:n})=>[e,[M(n?`field.internal`:`public`),i(t).join(`, `)].filter(Boolean).join(` · `)])
;return E(J,{title:M(t,{count:n.length}),rows:r,open:n.length<=20},t)}),e.length===0&&E(`p`,{children:M(`same`)})]})}
function ee(e){let{id:t,list:n,reload:r}=e
,i=m(async()=>t?R(t):null,t,n.version)
,[a,o]=[i.data.value,i.problem.value]
;return t&&!a?E(W,{text:o?b(o,P):``}):E(te,{...e,stored:a,reload:()=>r().then(()=>i.load())})}
function te({id:t,list:n,reload:r,saved:o,stored:s}){let c=a(()=>new p(`sessionStorage`,`holdfast.articles.${h.peek()?.agent}.`),[])
,l=d(c.get(t)??null)
,{content:u,from:f}=l.value??{content:s??{title:``,text:``,units:K(n)},from:s}
,{busy:m,error:g,run:v}=w(P)
,b=d(!1)
,x=n.articles.find(e=>e.id===t)?.editable===!1
,S=e=>{[l.value,o.value]=[e,null],c.set(t,e)
}
,T=e=>S({from:f,content:{...u,...e}})
;C(()=>{let e=y()
;e&&!x&&T({questions:[...new Set([...u.questions??[],e])]})
},[]);
let D=async e=>{let{version:n,articles:a}=await L()
,s=a.map(e=>e.id)
,c=s.includes(t)?await R(t,n):null
;if(JSON.stringify(c)!==JSON.stringify(f))return S({content:u,from:c}),g.value=M(`conflict`),r();let l=t||z(u.title,s)
,d={path:{article:l},header:I(n),timeoutMs:N}
,{changes:p,warnings:m=[]}=e?await i(`PUT /v1/knowledge/articles/{article}`,{...d,body:e}):await i(`DELETE /v1/knowledge/articles/{article}`,d)
;await r(),S(null);
let h=m.map(({message:e})=>M(`warning`,{message:k(_(e))}))
;p.some(({masked:e})=>e)&&h.push(M(`masked`)),o.value={id:l,notes:h},e&&t||F(e?{article:l}:{})
}
,O=()=>{b.value&&v(()=>D(null)),b.value=!b.value
}
;return E(`form`,{class:`article-form`,"aria-busy":m.value,onSubmit:e=>{e.preventDefault(),v(()=>D(u))
},children:[E(U,{title:s?.title??M(`new`),children:t&&E(`span`,{class:`soft small-text cut`,children:M(`id`,{id:t})})}),E(`fieldset`,{disabled:x||m.value,children:E(ne,{list:n,content:u,onChange:T})}),E(`p`,{class:`soft`,children:M(x?`foreign`:`personal`)}),E(W,{text:g.value}),E(`div`,{class:`row wraps`,hidden:x,children:[E(e,{primary:!0,type:`submit`,children:M(`save`)}),l.value&&E(e,{bare:!0,onClick:()=>S(null),children:M(`discard`)}),E(`span`,{class:`grow soft`,role:`status`,children:o.value?.id===t&&[M(`saved`),...o.value.notes].join(` `)}),t&&E(e,{bare:!b.value,onClick:O,children:M(b.value?`delete.sure`:`delete`)})]})]})}
function ne({list:e,content:t,onChange:n}){let r=e=>({label:M(`field.${e}`),value:t[e]??``,onInput:({currentTarget:t})=>n({[e]:t.value})})
;return E(x,{children:[E(D,{...r(`title`),required:!0,maxLength:300}),E(`div`,{class:`pair`,children:[E(D,{...r(`text`),hint:`Markdown`,required:!0,lines:10}),E(`section`,{class:`labelled article-preview`,"aria-label":M(`preview`),children:[E(`span`,{class:`label`,children:M(`preview`)}),E(A,{text:t.text,markdown:!0})]})]}),E(D,{label:M(`field.questions`),hint:M(`questions.hint`),lines:3,value:t.questions?.join(`
`)??``,onInput:({currentTarget:e})=>n({questions:e.value.split(`
`)})}),E(`div`,{class:`pair`,children:[E(D,{...r(`url`),hint:M(`optional`),type:`url`}),E(D,{...r(`language`),hint:M(`language.hint`)})]}),E(q,{list:e,units:t.units??[],onChange:e=>n({units:e})}),E(G,{label:M(`internal.long`),checked:t.internal===!0,onChange:e=>n({internal:e})})]})}
var re=24<<20
,X=/\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i
,Z=e=>e.webkitRelativePath.replace(/^[^/]*\//,``)||e.name
;function ie(e){return new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t({name:Z(e),content:String(r.result).split(`base64,`)[1]??``}),r.onerror=()=>n(M(`import.unreadable`,{name:Z(e)})),r.readAsDataURL(X.test(e.name)?e:new Blob)
})}
function ae({list:t,reload:n}){let r=d({files:[],units:K(t)})
,a=d(null)
,o=d(``)
,{busy:s,error:c,run:l}=w(P)
,{files:u,prune:f,overwrite:p,units:m=[],base_url:h}=r.value
,g=e=>{[r.value,a.value,o.value]=[{...r.value,...e},null,``]
}
,_=async()=>{a.value=await i(`POST /v1/knowledge/import`,{query:{dry_run:!0},body:r.value,timeoutMs:N})
}
,v=async e=>{let t=e.filter(e=>!/(^|\/)\./.test(Z(e)))
;g({files:[]}),t.reduce((e,t)=>e+(X.test(t.name)?t.size:0),0)>re?c.value=M(`import.tooLarge`):(g({files:await Promise.all(t.map(ie)),folder:e[0]?.webkitRelativePath.split(`/`)[0]??``}),await _())
}
,y=async({version:e})=>{a.value=null;
let t=await i(`POST /v1/knowledge/import`,{header:I(e),body:r.value,timeoutMs:N})
;g({files:[]}),await n(),o.value=M(`applied`,{count:t.changes.length,version:t.version})
}
,b=a.value
;return E(`form`,{"aria-busy":s.value,onSubmit:e=>{e.preventDefault(),l(()=>b?y(b):_())
},children:[E(U,{title:M(`import.title`)}),E(`p`,{class:`soft`,children:[M(`import.formats`),` `,M(`personal`)]}),E(`fieldset`,{disabled:s.value,children:[E(`div`,{class:`row wraps`,children:[E(Q,{label:M(`import.files`),onChoose:e=>void l(()=>v(e))}),E(Q,{label:M(`import.folder`),onChoose:e=>void l(()=>v(e)),isFolder:!0}),u.length>0&&E(`span`,{class:`soft`,children:M(`import.chosen`,{count:u.length})})]}),E(D,{label:M(`import.base`),hint:M(`import.base.hint`),type:`url`,value:h??``,onInput:({currentTarget:e})=>g({base_url:e.value})}),E(q,{list:t,units:m,onChange:e=>g({units:e})}),E(G,{label:M(`import.overwrite`),checked:p===!0,onChange:e=>g({overwrite:e})}),E(G,{label:M(m.length>0&&m.length<t.units.length?`import.pruneUnits`:`import.prune`),checked:f===!0,onChange:e=>g({prune:e})})]}),E(W,{text:c.value}),b&&E(Y,{result:b}),E(`div`,{class:`row`,children:[u.length>0&&b?.changes.length!==0&&E(e,{primary:!0,type:`submit`,children:b?M(`apply`,{count:b.changes.length}):M(`import.check`)}),E(`span`,{role:`status`,children:s.value?M(`working`):o.value})]})]})}
function Q({label:t,isFolder:n,onChoose:r}){let i=f(null)
;return E(x,{children:[E(e,{onClick:()=>i.current?.click(),children:t}),E(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,...n&&{webkitdirectory:!0},onChange:({currentTarget:e})=>{r([...e.files??[]]),e.value=``
}})]})}
function oe({list:n,reload:r}){let a=d(0)
,o={before:a.value||n.version+1}
,{data:s}=m(()=>i(`GET /v1/knowledge/versions`,{query:o}),String(o.before))
,c=d(null)
,{busy:l,error:f,run:p}=w(P)
,h=async e=>{let t=await i(`POST /v1/knowledge/restore`,{query:{dry_run:!0},body:{version:e},timeoutMs:N})
;c.value={version:e,result:t}
}
,g=async(e,t)=>{await i(`POST /v1/knowledge/restore`,{header:I(t),body:{version:e},timeoutMs:N}),[c.value,a.value]=[null,0],await r()
}
,[_,v]=[c.value,s.value?.versions.at(-1)?.version??0]
;return E(`form`,{"aria-busy":l.value,children:[E(U,{title:M(`versions`)}),E(W,{text:f.value}),n.version===0&&E(`p`,{class:`soft`,children:M(`versions.none`)}),E(`ul`,{class:`article-versions`,children:s.value?.versions.map(({version:r,at:i,author:a})=>E(`li`,{children:[E(`div`,{class:`row`,children:[E(`b`,{children:M(`version`,{version:r})}),E(`span`,{class:`grow soft`,children:[t(i),` · `,u(a.replace(/^\w+:/,``))]}),r===n.version?E(`span`,{class:`chip`,children:M(`versions.active`)}):E(e,{small:!0,onClick:()=>void p(()=>h(r)),children:M(`versions.compare`)})]}),_?.version===r&&E(Y,{result:_.result}),_?.version===r&&_.result.changes.length>0&&E(`div`,{children:E(e,{primary:!0,onClick:()=>void p(()=>g(r,_.result.version)),children:M(`versions.restore`,{version:r})})})]},r))}),E(`div`,{class:`row`,children:[a.value>0&&E(e,{onClick:()=>a.value=0,children:M(`versions.newest`)}),v>1&&E(e,{onClick:()=>a.value=v,children:M(`versions.older`)})]})]})}
var $=200
,se=5e3
;function ce({tabs:e}){let t=m(L,``)
,{article:n=``,view:r}=l.value
,[i,a]=[t.data.value,t.problem.value]
,o=d(null)
,s=()=>t.load()
;return C(()=>void j(),[]),C(()=>{let e=i?.search===`indexing`||i?.search===`failing`?setTimeout(s,se):void 0
;return()=>clearTimeout(e)},[i]),E(`main`,{class:`library articles ${n||r?`edits`:``}`,children:[E(`h1`,{class:`unseen`,children:M(`title`)}),E(`div`,{class:`entries`,children:[e,i&&E(le,{list:i,open:n}),a&&E(`p`,{class:`empty`,role:`alert`,children:b(a)})]}),E(`div`,{class:`leaf`,children:[i&&r===`import`&&E(ae,{list:i,reload:s}),i&&r===`versions`&&E(oe,{list:i,reload:s}),i&&(n||r===`new`)&&E(ee,{id:n,list:i,reload:s,saved:o},n),i&&!n&&!r&&E(`p`,{class:`empty`,children:M(i.articles.length?`choose`:`intro`)})]})]})}
function le({list:t,open:n}){let r=d(``)
,i=s(r.value)
,a=t.articles.filter(({id:e,title:t})=>s(`${t} ${e}`).includes(i)).sort((e,t)=>Number(t.embedding_failed)-Number(e.embedding_failed)||e.title.localeCompare(t.title))
;return E(x,{children:[E(`div`,{class:`row`,children:[E(`input`,{type:`search`,class:`field`,"aria-label":M(`find`),placeholder:M(`find`),onInput:({currentTarget:e})=>r.value=e.value}),E(e,{icon:S,onClick:()=>F({view:`new`}),children:M(`new`)})]}),E(`div`,{class:`row article-tools`,children:[E(`span`,{class:`grow soft small-text`,role:`status`,children:[M(`count`,{count:a.length}),` · `,M(`search.${t.search}`,{error:t.search_error??``})]}),E(e,{small:!0,onClick:()=>F({view:`import`}),children:M(`import`)}),E(e,{small:!0,onClick:()=>F({view:`versions`}),children:M(`versions`)})]}),E(`ul`,{children:[a.slice(0,$).map(({id:e,title:t,language:r,internal:i,embedding_failed:a})=>E(`li`,{children:E(`button`,{type:`button`,"aria-current":n===e||void 0,onClick:()=>F({article:e}),children:[E(`span`,{class:`row`,children:[E(`span`,{class:`cut grow`,dir:`auto`,children:t}),r&&E(`span`,{class:`soft small-text`,children:c(r)}),i&&E(`span`,{class:`small-text article-internal`,children:M(`field.internal`)})]}),a&&E(`span`,{class:`soft small-text`,children:M(`search.rejected`)})]})},e)),a.length>$&&E(`li`,{class:`empty`,children:M(`narrow`)})]})]})}
export{ce as Articles};