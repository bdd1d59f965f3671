"""Downloads all-MiniLM-L6-v2 and writes it as the GGUF file named by the first argument."""

import json
import sys
from pathlib import Path

import gguf
from huggingface_hub import snapshot_download
from safetensors.numpy import load_file

FILES = ["config.json", "vocab.txt", "model.safetensors"]
folder = Path(snapshot_download("sentence-transformers/all-MiniLM-L6-v2", allow_patterns=FILES))
config = json.loads((folder / FILES[0]).read_bytes())

writer = gguf.GGUFWriter(sys.argv[1], "bert")
writer.add_context_length(config["max_position_embeddings"])
writer.add_embedding_length(config["hidden_size"])
writer.add_feed_forward_length(config["intermediate_size"])
writer.add_block_count(config["num_hidden_layers"])
writer.add_head_count(config["num_attention_heads"])
writer.add_layer_norm_eps(config["layer_norm_eps"])
writer.add_causal_attention(False)
writer.add_pooling_type(gguf.PoolingType.MEAN)

vocabulary = (folder / FILES[1]).read_text(encoding="utf-8").rstrip("\n").split("\n")
special = {token for token in vocabulary if token.startswith("[") and token.endswith("]")}
# WordPiece marks the continuation of a word, and llama.cpp its start.
tokens = [t if t in special else t[2:] if t.startswith("##") else f"\u2581{t}" for t in vocabulary]
writer.add_tokenizer_model("bert")
writer.add_token_list(tokens)
writer.add_token_types([gguf.TokenType.CONTROL if t in special else gguf.TokenType.NORMAL for t in tokens])
writer.add_token_type_count(config["type_vocab_size"])

names = gguf.get_tensor_name_map(gguf.MODEL_ARCH.BERT, config["num_hidden_layers"])
for name, tensor in load_file(folder / FILES[2]).items():
    if "pooler" not in name and "position_ids" not in name:
        writer.add_tensor(names.get_name(name, try_suffixes=(".weight", ".bias")), tensor)

writer.write_header_to_file()
writer.write_kv_data_to_file()
writer.write_tensors_to_file()
writer.close()
